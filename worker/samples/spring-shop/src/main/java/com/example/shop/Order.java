package com.example.shop;

/** An order, which is also the payload of its events. */
public record Order(String id, String customer, int euros) {}
