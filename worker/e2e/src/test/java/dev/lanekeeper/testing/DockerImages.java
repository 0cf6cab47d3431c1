package dev.lanekeeper.testing;

import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import dev.lanekeeper.common.Causes;
import java.util.List;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerFetchException;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.shaded.org.awaitility.core.ConditionTimeoutException;
import org.testcontainers.utility.DockerImageName;

/** Decides whether this machine can run a test with containers. */
public final class DockerImages {

  private DockerImages() {}

  /** Pulls the images that Docker lacks, and returns the reason if that is impossible. */
  public static Optional<String> reasonToSkip(String... images) {
    try {
      // This can pull too, because Testcontainers has an image of its own.
      if (!DockerClientFactory.instance().isDockerAvailable()) {
        return Optional.of("no Docker engine");
      }
      for (String image : images) {
        new RemoteDockerImage(DockerImageName.parse(image)).get();
      }
      return Optional.empty();
    } catch (ContainerFetchException
        | DockerException
        | DockerClientException
        | ConditionTimeoutException failure) {
      List<Throwable> causes = Causes.of(failure);
      Throwable cause = causes.getLast();
      // Testcontainers repeats a pull for two minutes if the engine cannot reach its registry.
      String reason =
          cause instanceof ConditionTimeoutException
              ? "it cannot reach the registry"
              : cause.getMessage();
      return Optional.of(
          "Docker cannot pull the images for %s: %s".formatted(String.join(", ", images), reason));
    }
  }
}
