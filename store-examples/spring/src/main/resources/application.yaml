# Per-instance properties come from the command line or the environment:
# replistore.member, replistore.address, replistore.peers, replistore.data-directory, server.port
spring:
  application.name: settings
  # One thread per job: a job that waits for the store must not delay the other.
  task.scheduling.pool.size: 2
replistore:
  registration.service: settings
management:
  endpoints.web.exposure.include: health,metrics,replistore
  endpoint.health:
    show-details: always
    group:
      liveness.include: livenessState,replistoreLiveness
      readiness.include: readinessState,replistoreReadiness
