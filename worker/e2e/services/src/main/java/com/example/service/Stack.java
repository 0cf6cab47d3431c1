package com.example.service;

/** The code that differs between the builds of the service. */
public interface Stack {
  /** Writes a step (test event) with the stack's own libraries. */
  void write(Step step);

  /** Makes a mistake for which the message is rejected. */
  void reject(Step step);
}
