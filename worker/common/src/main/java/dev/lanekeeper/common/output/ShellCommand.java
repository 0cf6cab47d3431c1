package dev.lanekeeper.common.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command line that a user can paste into a POSIX shell, whatever IDs and file names it contains.
 * Immutable.
 *
 * @param words the command and its options, quoted
 * @param operands the positional arguments, not yet quoted
 */
public record ShellCommand(List<String> words, List<String> operands) {
  public ShellCommand {
    words = List.copyOf(words);
    operands = List.copyOf(operands);
  }

  /**
   * Creates a command without options.
   *
   * @param command the start of the command line, used verbatim, such as {@code worker.jar groups
   *     redrive}
   */
  public static ShellCommand of(String command) {
    return new ShellCommand(List.of(command), List.of());
  }

  /** Returns a copy with an additional option, whose value may begin with a hyphen. */
  public ShellCommand option(String name, String value) {
    String separator = value.startsWith("-") ? "=" : " ";
    return new ShellCommand(with(words, name + separator + ShellWord.of(value)), operands);
  }

  /** Returns a copy with the flags appended verbatim. Ignores an empty string. */
  public ShellCommand flags(String flags) {
    return flags.isEmpty() ? this : new ShellCommand(with(words, flags), operands);
  }

  /** Returns a copy with an additional operand, such as an ID or a file. Operands come last. */
  public ShellCommand operand(String operand) {
    return new ShellCommand(words, with(operands, operand));
  }

  private static List<String> with(List<String> list, String more) {
    List<String> longer = new ArrayList<>(list);
    longer.add(more);
    return longer;
  }

  /** Returns the command line, with {@code --} before the operands if one looks like an option. */
  @Override
  public String toString() {
    boolean hyphen = operands.stream().anyMatch(operand -> operand.startsWith("-"));
    return Stream.of(
            words.stream(),
            hyphen ? Stream.of("--") : Stream.<String>empty(),
            operands.stream().map(ShellWord::of))
        .flatMap(part -> part)
        .collect(Collectors.joining(" "));
  }
}
