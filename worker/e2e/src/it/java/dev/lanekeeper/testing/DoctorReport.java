package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The output of {@code doctor}.
 *
 * @param text the findings as JSON
 */
public record DoctorReport(int exitCode, String text) {

  /** Runs {@code doctor} in this JVM. */
  public static DoctorReport of(String... arguments) {
    List<String> all = new ArrayList<>(List.of("doctor", "--output", "json"));
    all.addAll(Answers.forOptions(arguments));
    all.addAll(List.of(arguments));
    ProgramResult result = InProcessCommands.worker(all);
    return new DoctorReport(result.exitCode(), result.stdout() + result.stderr());
  }

  /** Asserts that the check has a finding with this result that contains all the parts. */
  public void assertFinding(String result, String check, String... parts) {
    List<String> found = new ArrayList<>();
    for (JsonNode finding : JsonMapper.shared().readTree(text)) {
      if (finding.get("result").asString().equals(result)
          && finding.get("check").asString().equals(check)) {
        found.add(
            finding.get("found").asString()
                + " "
                + finding.get("why").asString()
                + " "
                + finding.get("mend").asString());
      }
    }
    assertThat(found).as(text).anySatisfy(line -> assertThat(line).contains(parts));
  }
}
