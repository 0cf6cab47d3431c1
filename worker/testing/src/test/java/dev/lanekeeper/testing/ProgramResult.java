package dev.lanekeeper.testing;

/** The exit code and output of a program that has ended. */
public record ProgramResult(int exitCode, String stdout, String stderr) {}
