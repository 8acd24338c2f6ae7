# Per-instance properties come from the command line or the environment; see README.md.
spring:
  application.name: orders
  # One thread per job: a job that waits for the store must not delay the other.
  task.scheduling.pool.size: 2
management:
  endpoints.web.exposure.include: health,prometheus,replistore
  # Access.java decides who may call the endpoint.
  endpoint.replistore:
    admin-operations: true
    config-changes: true
    show-values: when-authorized
    roles: OPERATOR
  endpoint.health:
    show-details: when-authorized
    group:
      liveness.include: livenessState,replistoreLiveness
      readiness.include: readinessState,replistoreReadiness
