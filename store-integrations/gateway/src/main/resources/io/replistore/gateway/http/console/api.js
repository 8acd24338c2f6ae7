// Requests to this gateway. If it requires authentication, they wait until the user has
// logged in.

import { login } from "./login.js";

const TIMEOUT_MILLIS = 10_000;
const EVERY_MILLIS = 5_000;
const DEADLINE_EXCEEDED = 4;
const UNAVAILABLE = 14;
const ROOT = new URL("..", document.baseURI);

let present; // The login that all requests wait for.

export class Failure extends Error {
  constructor(message, code) {
    super(message.replace(/^(rpc error: code = \w+ desc = )?etcdserver: /, ""));
    this.code = code;
  }

  /** Whether logging in can resolve the error. */
  get wantsLogin() {
    return this.code === 16 || this.message === "user name is empty";
  }

  get isDenied() {
    return this.code === 7 || this.message === "permission denied";
  }
}

export const session = {
  get token() {
    return sessionStorage.getItem("token");
  },
  get user() {
    return sessionStorage.getItem("user");
  },
  begin(user, token) {
    sessionStorage.setItem("user", user);
    sessionStorage.setItem("token", token);
    dispatchEvent(new Event("session"));
  },
  end() {
    sessionStorage.clear();
    dispatchEvent(new Event("session"));
  },
};

async function send(path, options) {
  let response;
  try {
    response = await fetch(new URL(path, ROOT), options);
  } catch (cause) {
    if (options.signal?.aborted && cause.name !== "TimeoutError") {
      throw cause;
    }
    throw new Failure(cause.name === "TimeoutError" ? "this member did not respond in time" : "this member is unreachable", UNAVAILABLE);
  }
  if (response.ok) {
    return response;
  }
  const answer = await response.json().catch(() => ({}));
  const problem = answer.error?.message ? answer.error : answer; // a stream's error is nested
  throw new Failure(problem.message ?? `HTTP ${response.status}`, problem.code);
}

/** Retries a rejected request after the user has logged in. */
export async function asUser(action) {
  for (;;) {
    const { token } = session;
    try {
      return await action(token ? { authorization: token } : {});
    } catch (failure) {
      if (!failure.wantsLogin) {
        throw failure;
      }
      if (token === session.token) {
        present ??= login(authenticate).finally(() => (present = undefined));
      }
      await present;
    }
  }
}

/** Adds why the member is not ready. Its probe responds even when nobody can log in. */
async function withReadiness(failure) {
  if ([DEADLINE_EXCEEDED, UNAVAILABLE].includes(failure.code)) {
    const probe = new URL("readyz", ROOT);
    const checks = await fetch(probe, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) }).then(response => response.text()).catch(() => "");
    const [, reason] = /^\[-\]\w+ failed: (.*)/m.exec(checks) ?? [];
    failure.message += reason ? `; ${probe.pathname}, which needs no login, reports ${reason}` : "";
  }
  throw failure;
}

async function authenticate(name, password) {
  const body = JSON.stringify({ name, password });
  const response = await send("v3/auth/authenticate", { method: "POST", body }).catch(withReadiness);
  session.begin(name, (await response.json()).token);
}

const json = (path, options) =>
  asUser(async headers => {
    const signal = AbortSignal.any([AbortSignal.timeout(TIMEOUT_MILLIS), options?.signal].filter(Boolean));
    return (await send(path, { ...options, headers: { ...options?.headers, ...headers }, signal })).json();
  });

/** A call of etcd's protocol, such as "kv/range". */
export const call = (path, request, signal) =>
  json(`v3/${path}`, { method: "POST", body: JSON.stringify(request), signal });

/** The cluster status. */
export const state = () => json("console/state").catch(withReadiness);

/** A query without the empty parameters; an array repeats its parameter. */
export const queryOf = parameters =>
  new URLSearchParams(Object.entries(parameters).flatMap(([name, values]) => [values].flat().filter(Boolean).map(value => [name, value])));

/** A view or an operation of the admin API. Other sites cannot set the header. */
export const admin = (name, parameters = {}, method = "GET", body) =>
  json(`console/${name}?${queryOf(parameters)}`, { method, body, headers: { "Replistore-Console": "1" } });

/** Keys and folders below `prefix`, starting at `from`, and where the next page starts. */
export async function keys(prefix, from, signal) {
  const query = new URLSearchParams({ prefix: btoa(prefix), from: btoa(from) });
  const page = await json(`console/keys?${query}`, { signal });
  return { nodes: page.nodes.map(atob), next: page.next && atob(page.next) };
}

/** One key, now or at a revision; undefined if it does not exist. */
export async function get(key, revision = "0") {
  const answer = await call("kv/range", { key: btoa(key), revision, serializable: true });
  const [entry] = answer.kvs ?? [];
  return entry && { ...entry, value: atob(entry.value ?? "") };
}

/** The revision that last changed a key, without its value; undefined if it does not exist. */
export async function revisionOf(key) {
  const answer = await call("kv/range", { key: btoa(key), keys_only: true, serializable: true });
  return answer.kvs?.[0].mod_revision;
}

/** Yields the responses of a stream until `signal` aborts it. */
export async function* stream(path, request, signal) {
  const response = await asUser(headers =>
    send(`v3/${path}`, { method: "POST", body: JSON.stringify(request), headers, signal }),
  );
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const lines = (rest + part.value).split("\n");
      rest = lines.pop();
      for (const text of lines) {
        const { result, error } = JSON.parse(text);
        if (error) {
          throw new Failure(error.message, error.grpc_code);
        }
        yield result;
      }
    }
  } finally {
    // A browser has only six connections to a member, for all tabs.
    reader.cancel().catch(() => {}); // It has failed already.
  }
}

/**
 * Repeats `action(signal)` while the tab is visible, also after a failure, which `onFailure` has to
 * show. The action may return a longer pause, as a multiple of the usual one.
 */
export function poller(action, onFailure) {
  let running;

  async function repeat({ signal }) {
    while (!signal.aborted) {
      if (document.hidden) {
        await new Promise(resolve => document.addEventListener("visibilitychange", resolve, { once: true }));
      } else {
        const pauses = await action(signal).catch(failure => void (signal.aborted || onFailure(failure)));
        await new Promise(resolve => setTimeout(resolve, (pauses || 1) * EVERY_MILLIS));
      }
    }
  }

  function start() {
    if (!running) {
      running = new AbortController();
      repeat(running);
    }
  }

  /** Aborts the action's signal. */
  function stop() {
    running?.abort();
    running = undefined;
  }

  function restart() {
    stop();
    start();
  }

  return { start, stop, restart };
}
