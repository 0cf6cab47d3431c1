package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.FixedGroup;
import dev.lanekeeper.ledger.GroupSource;
import dev.lanekeeper.ledger.KeyFields;
import dev.lanekeeper.program.help.InSection;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin with the options that check orders for completeness and that map the fields of
 * generic (non-ledger) data to message attributes.
 */
@InSection(Section.OTHER_DATA)
final class CheckOptions {
  private static final Pattern TYPE = Pattern.compile("[A-Za-z0-9._-]{1,120}");

  @Option(
      names = "--whole-orders",
      fallbackValue = "true",
      description =
          "Also report gaps and operations that an order does not allow, such as a second create or an add after the delete. Use this if the files contain every order from its first record. Default: off.")
  @InSection(Section.INPUT_FILES)
  private boolean wholeOrders;

  @Option(
      names = "--group-field",
      paramLabel = "NAME",
      description =
          "For data other than ledgers: the field (CSV column, JSON key, or json:/pointer for a nested field) with the message group. Separate several fields with commas. Records of one group are processed one after the other. This option needs --id-field, and --type or --type-field.")
  private @Nullable String groupField;

  @Option(
      names = "--message-group",
      paramLabel = "NAME",
      description =
          "For other data, instead of --group-field: the one message group of all records, such as the account of a bank statement.")
  private @Nullable String messageGroup;

  @Option(
      names = "--id-field",
      paramLabel = "NAME",
      description =
          "For other data: the field with the ID of the record. It must be unique, and must stay the same if the record is sent again. Separate several fields with commas.")
  private @Nullable String idField;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description =
          "For other data: the CloudEvents type of all records, such as com.example.stock.v1. With --type-field, it only names the source of the messages. Use it if IDs are unique only within these files.")
  private @Nullable String type;

  @Option(
      names = "--type-field",
      paramLabel = "NAME",
      description = "For other data: the field with the type of each record.")
  private @Nullable String typeField;

  @Option(
      names = "--sequence-field",
      paramLabel = "NAME",
      description =
          "For other data: the field with the position of the record in its message group: 1, 2, 3 and so on. Without this option, records are counted from 1 in file order, so one run must send all records of a group.")
  private @Nullable String sequenceField;

  @Option(
      names = "--no-sequence",
      fallbackValue = "true",
      description =
          "For other data: send no sequence numbers, for groups that continue in the next file. A worker then cannot detect missing or late messages.")
  private boolean noSequence;

  boolean areWholeOrders() {
    return wholeOrders;
  }

  /**
   * Returns the field mapping, or empty if the files are ledgers.
   *
   * @throws ProgramException if the options are incomplete or contradict each other
   */
  Optional<FieldMapping> genericData() {
    boolean noFieldOptions =
        Stream.of(groupField, messageGroup, idField, type, typeField, sequenceField)
                .allMatch(Objects::isNull)
            && !noSequence;
    if (noFieldOptions) {
      return Optional.empty();
    }
    GroupSource group = groupSource();
    String groupOption = messageGroup == null ? "--group-field" : "--message-group";
    if (idField == null || (type == null && typeField == null)) {
      throw usage(requiredOptions(groupOption));
    }
    if (wholeOrders) {
      throw usage("--whole-orders is only for ledgers; leave it out with " + groupOption);
    }
    if (noSequence && sequenceField != null) {
      throw usage("--no-sequence and --sequence-field contradict each other; leave one out");
    }
    if (type != null && !TYPE.matcher(type).matches()) {
      throw usage(
          "--type '"
              + type
              + "': write letters, digits, dots, hyphens and underscores, 120 at most");
    }
    return Optional.of(
        new FieldMapping(
            group,
            new KeyFields(idField),
            !noSequence,
            Optional.ofNullable(sequenceField),
            Optional.ofNullable(type),
            Optional.ofNullable(typeField)));
  }

  private GroupSource groupSource() {
    if (groupField != null && messageGroup != null) {
      throw usage("--message-group and --group-field contradict each other; leave one out");
    }
    if (groupField != null) {
      return new KeyFields(groupField);
    }
    if (messageGroup == null) {
      throw usage(
          requiredOptions("--group-field")
              + "; if no field has the group, --message-group NAME puts all records into one");
    }
    try {
      return new FixedGroup(messageGroup);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE, "--message-group: " + invalid.getMessage(), invalid);
    }
  }

  private static String requiredOptions(String groupOption) {
    return "data other than ledgers needs "
        + groupOption
        + ", --id-field and --type or --type-field";
  }

  private static ProgramException usage(String problem) {
    return new ProgramException(ErrorCategory.USAGE, problem);
  }
}
