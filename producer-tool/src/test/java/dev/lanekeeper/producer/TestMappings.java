package dev.lanekeeper.producer;

import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.KeyFields;
import java.util.Optional;

/** Mappings for numbered records of one type. */
public final class TestMappings {

  private TestMappings() {}

  public static FieldMapping of(String group, String id, Optional<String> sequence, String type) {
    return new FieldMapping(
        new KeyFields(group),
        new KeyFields(id),
        true,
        sequence,
        Optional.of(type),
        Optional.empty());
  }
}
