package dev.lanekeeper.producer.read;

import java.nio.file.Path;
import java.util.Comparator;

/** Sorts file names in natural order: {@code part-2} before {@code part-10}. Stateless. */
final class NaturalPathComparator implements Comparator<Path> {

  @Override
  public int compare(Path one, Path other) {
    String first = one.toString();
    String second = other.toString();
    int i = 0;
    int j = 0;
    while (i < first.length() && j < second.length()) {
      int order;
      if (isDigit(first.charAt(i)) && isDigit(second.charAt(j))) {
        int begin = skipZeros(first, i);
        int otherBegin = skipZeros(second, j);
        i = endOfDigits(first, begin);
        j = endOfDigits(second, otherBegin);
        order = Integer.compare(i - begin, j - otherBegin);
        order =
            order == 0
                ? first.substring(begin, i).compareTo(second.substring(otherBegin, j))
                : order;
      } else {
        order = Character.compare(first.charAt(i++), second.charAt(j++));
      }
      if (order != 0) {
        return order;
      }
    }
    int rest = Integer.compare(first.length() - i, second.length() - j);
    return rest == 0 ? first.compareTo(second) : rest;
  }

  private static int skipZeros(String text, int start) {
    int begin = start;
    while (begin < text.length() && text.charAt(begin) == '0') {
      begin++;
    }
    return begin;
  }

  private static int endOfDigits(String text, int start) {
    int end = start;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isDigit(char character) {
    return character >= '0' && character <= '9';
  }
}
