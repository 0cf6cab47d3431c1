package com.example.listeners;

/** The test event. Its number counts the purchases of one customer. */
public record Purchase(String customer, int number) {}
