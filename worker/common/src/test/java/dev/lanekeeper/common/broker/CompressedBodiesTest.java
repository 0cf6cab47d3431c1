package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressedBodiesTest {
  private static final int SIZE = 100_000;

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "zlib", "lz4", "zstd"})
  void eachFormatOfTheClientIsMeasuredExactly(String format) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream content =
        switch (format) {
          case "gzip" -> new GZIPOutputStream(bytes);
          case "zlib" -> new DeflaterOutputStream(bytes);
          case "lz4" -> new LZ4FrameOutputStream(bytes);
          default -> new ZstdOutputStream(bytes);
        }) {
      content.write(new byte[SIZE]);
    }
    byte[] compressed = bytes.toByteArray();

    assertThat(CompressedBodies.check(compressed, SIZE - 1)).contains(CompressedBodies.TOO_LARGE);
    assertThat(CompressedBodies.check(compressed, SIZE)).isEmpty();
    assertThat(CompressedBodies.decompress(compressed)).hasSize(SIZE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "7b7d",
        "78010203",
        "1f",
        "04",
        "28",
        "04224d18ffffffff",
        "28b52ffdffffffffffffffffffffffff"
      })
  void bodyThatCannotBeDecompressedIsDamaged(String hex) {
    assertThat(CompressedBodies.check(HexFormat.of().parseHex(hex), SIZE))
        .contains(CompressedBodies.DAMAGED);
  }
}
