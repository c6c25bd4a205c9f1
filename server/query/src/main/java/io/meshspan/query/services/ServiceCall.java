package io.meshspan.query.services;

/** A call or a message from one component to another. */
final class ServiceCall {
  private final Component caller;
  private final String operation;
  private final Measurement measurement;
  private Component callee;

  ServiceCall(Component caller, Component callee, String operation, Measurement measurement) {
    this.caller = caller;
    this.callee = callee;
    this.operation = operation;
    this.measurement = measurement;
  }

  Component caller() {
    return caller;
  }

  Component callee() {
    return callee;
  }

  String operation() {
    return operation;
  }

  Measurement measurement() {
    return measurement;
  }

  /** Replaces the callee's address with the service that serves it. */
  void resolve(Component service) {
    callee = service;
  }
}
