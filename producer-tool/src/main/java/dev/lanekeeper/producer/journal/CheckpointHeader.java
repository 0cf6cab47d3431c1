package dev.lanekeeper.producer.journal;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.producer.check.CheckedFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first line of a checkpoint, the file of sent record numbers from which an interrupted run
 * resumes. The header identifies the run by its destination, input files and settings. Immutable.
 *
 * @param files the files in sending order, which determines the record numbers
 * @param settings the options that also affect the record numbers
 */
record CheckpointHeader(
    String endpoints, String topic, List<FileDigest> files, SendSettings settings) {
  /** Version 1 of the file format had no settings. */
  private static final int VERSION = 2;

  CheckpointHeader {
    files = List.copyOf(files);
  }

  static CheckpointHeader of(
      String endpoints, String topic, List<CheckedFile> files, SendSettings settings) {
    return new CheckpointHeader(
        endpoints, topic, files.stream().map(FileDigest::of).toList(), settings);
  }

  /** Returns this header as one line of JSON. */
  String line() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("version", VERSION);
    json.put("endpoints", endpoints);
    json.put("topic", topic);
    ArrayNode list = json.putArray("files");
    files.forEach(file -> list.addObject().put("file", file.file()).put("sha256", file.sha256()));
    ObjectNode options = json.putObject("settings");
    settings.values().forEach(options::put);
    return new String(CanonicalJson.write(json), StandardCharsets.UTF_8);
  }

  /** Parses the first line of a checkpoint. */
  static CheckpointHeader read(Path checkpoint, String line) {
    try {
      JsonNode json = CanonicalJson.read(line.getBytes(StandardCharsets.UTF_8));
      int version = json.path("version").asInt(0);
      if (version == 0) {
        throw notACheckpoint(checkpoint);
      }
      if (version != VERSION) {
        throw otherVersion(checkpoint, version);
      }
      List<FileDigest> files = new ArrayList<>();
      for (JsonNode file : json.path("files").values()) {
        files.add(new FileDigest(file.path("file").asString(""), file.path("sha256").asString("")));
      }
      SortedMap<String, String> settings = new TreeMap<>();
      json.path("settings")
          .properties()
          .forEach(option -> settings.put(option.getKey(), option.getValue().asString("")));
      return new CheckpointHeader(
          json.path("endpoints").asString(""),
          json.path("topic").asString(""),
          files,
          new SendSettings(settings));
    } catch (JacksonException _) {
      throw notACheckpoint(checkpoint);
    }
  }

  /**
   * Verifies that a checkpoint belongs to this run. Otherwise its numbers would refer to other
   * records.
   *
   * @throws ProgramException if the destination, the files or the settings differ
   */
  void requireMatch(Path checkpoint, CheckpointHeader stored) {
    if (!stored.endpoints().equals(endpoints) || !stored.topic().equals(topic)) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "%s: this checkpoint is for topic '%s' at %s; use that topic and endpoint, or send"
                  + " everything to '%s' at %s with another --checkpoint FILE",
              checkpoint,
              stored.topic(),
              stored.endpoints(),
              topic,
              endpoints));
    }
    if (stored.files().size() != files.size()) {
      throw changed(
          checkpoint, "the number of files was %d, and is %d", stored.files().size(), files.size());
    }
    for (int i = 0; i < files.size(); i++) {
      if (!stored.files().get(i).sha256().equals(files.get(i).sha256())) {
        throw changed(
            checkpoint,
            "%s has changed since (SHA-256 was %s, is %s)",
            files.get(i).file(),
            stored.files().get(i).sha256(),
            files.get(i).sha256());
      }
    }
    settings
        .differenceFrom(stored.settings())
        .ifPresent(difference -> {
          throw new ProgramException(
              ErrorCategory.CONFIGURATION,
              String.format(
                  Locale.ROOT,
                  "%s: the first run was %s; run the command as the first time, or delete the"
                      + " checkpoint to send everything again",
                  checkpoint,
                  difference));
        });
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would need a library.
  private static ProgramException changed(Path checkpoint, String format, Object... values) {
    return new ProgramException(
        ErrorCategory.DATA,
        checkpoint
            + ": a part of this ledger was sent before, and "
            + String.format(Locale.ROOT, format, values)
            + "; restore the earlier files, or delete the checkpoint to send everything again");
  }

  static ProgramException notACheckpoint(Path checkpoint) {
    return new ProgramException(
        ErrorCategory.DATA,
        checkpoint
            + ": not a checkpoint; delete it to send from the beginning, or name another with"
            + " --checkpoint FILE");
  }

  private static ProgramException otherVersion(Path checkpoint, int version) {
    return new ProgramException(
        ErrorCategory.DATA,
        String.format(
            Locale.ROOT,
            "%s: the checkpoint has version %d, and this program reads version %d; finish with"
                + " the program that wrote it, or delete the checkpoint to send everything again",
            checkpoint,
            version,
            VERSION));
  }
}
