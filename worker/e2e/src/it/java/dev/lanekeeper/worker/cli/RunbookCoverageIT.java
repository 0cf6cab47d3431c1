package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lanekeeper.testing.Incident;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only this module sees the tests of all others. */
class RunbookCoverageIT {
  private static final Pattern TEST_CLASS = Pattern.compile(".*(IT|Test)\\.class");

  @Test
  void everyRunbookHasATestThatFollowsIt() throws IOException {
    var tests = new ClassFileImporter().withImportOption(location -> location.matches(TEST_CLASS));
    List<String> tested =
        tests.importPackages("dev.lanekeeper").stream()
            .flatMap(type -> type.getMethods().stream())
            .filter(method -> method.isAnnotatedWith(Incident.class))
            .flatMap(RunbookCoverageIT::runbooks)
            .toList();
    assertThat(Runbook.all()).extracting(Runbook::anchor).isNotEmpty().isSubsetOf(tested);
  }

  private static Stream<String> runbooks(JavaMethod method) {
    return Arrays.stream(method.getAnnotationOfType(Incident.class).value());
  }
}
