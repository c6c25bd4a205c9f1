package io.meshspan.query.limits;

/** The client of one request. */
public interface QueryClient extends Cancellation {
  /** Collects the warnings of the request's queries. Always the same instance. */
  StoreWarnings warnings();
}
