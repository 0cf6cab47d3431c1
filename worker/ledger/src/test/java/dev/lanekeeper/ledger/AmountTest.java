package dev.lanekeeper.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Properties of amounts, on seeded random values that the JDK formats. */
@ParameterizedClass
@EnumSource(NumberFormat.class)
class AmountTest {
  private static final int ROUNDS = 2_000;

  private final Random random = new Random(1);
  private final NumberFormat format;
  private final DecimalFormat jdk;

  AmountTest(NumberFormat format) {
    this.format = format;
    Locale locale = format.name().startsWith("DOT") ? Locale.US : Locale.GERMANY;
    jdk = new DecimalFormat("#,##0", DecimalFormatSymbols.getInstance(locale));
    jdk.setGroupingUsed(format.name().endsWith("GROUPED"));
  }

  @Test
  void amountIsReadExactlyIfItFitsItsColumnAndRefusedOtherwise() throws FieldException {
    for (int i = 0; i < ROUNDS; i++) {
      BigDecimal amount = amount(140, 12);
      String text = text(amount);

      if (amount.precision() - amount.scale() <= 29 && amount.stripTrailingZeros().scale() <= 9) {
        assertThat(Amount.parse(text, format)).isEqualTo(amount);
        assertThat(parseLenient(" " + text + "\t")).isEqualTo(amount);
      } else {
        assertThatThrownBy(() -> Amount.parse(text, format), text)
            .isInstanceOf(FieldException.class);
      }
    }
  }

  /** A separator in the wrong place must never become a number of another size. */
  @Test
  void damagedTextIsRefusedUnlessItIsAnAmountInThisFormat() {
    int accepted = 0;
    for (int i = 0; i < ROUNDS; i++) {
      StringBuilder text = new StringBuilder(text(amount(30, 4)));
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(2), "" + "0.,-+'x٣".charAt(random.nextInt(8)));
      try {
        BigDecimal amount = parseLenient(text.toString());
        assertThat(text(amount.abs())).isEqualTo(text.toString().replaceFirst("^-", ""));
        accepted++;
      } catch (FieldException refused) {
        assertThat(refused).hasMessageContaining(text.toString());
      }
    }
    assertThat(accepted).isBetween(ROUNDS / 20, ROUNDS / 2);
  }

  @Test
  void exponentIsAcceptedOnlyWithEveryDecimalOfTheCurrency() throws FieldException {
    for (int i = 0; i < ROUNDS; i++) {
      BigDecimal digits = amount(30, 6);
      int exponent = random.nextInt(-3, 8);
      String text = text(digits) + "E" + exponent;
      BigDecimal amount = digits.scaleByPowerOfTen(exponent);

      if (amount.scale() >= 2) {
        assertThat(parseLenient(text)).isEqualTo(amount);
      } else {
        assertThatThrownBy(() -> parseLenient(text), text).hasMessageContaining("rounded");
      }
    }
  }

  private BigDecimal amount(int maxBits, int maxDecimals) {
    BigInteger digits = new BigInteger(random.nextInt(maxBits), random);
    return new BigDecimal(
        random.nextBoolean() ? digits : digits.negate(), random.nextInt(maxDecimals + 1));
  }

  private String text(BigDecimal amount) {
    jdk.setMaximumFractionDigits(amount.scale());
    jdk.setMinimumFractionDigits(amount.scale());
    return jdk.format(amount);
  }

  private BigDecimal parseLenient(String text) throws FieldException {
    return Amount.parseLenient(text, format, OptionalInt.of(2), List::of);
  }
}
