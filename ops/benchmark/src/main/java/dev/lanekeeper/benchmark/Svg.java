package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

/**
 * Wraps a chart in an SVG document with a title and with colors for light and dark themes.
 * Stateless.
 */
final class Svg {
  private Svg() {}

  static String document(String title, String subtitle, int height, String content) {
    return format(
        """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 720 %d" font-family="sans-serif" font-size="14">
        <style>
        text { fill: #24292f } .note { fill: #59636e } .other { fill: #9aa4ae } .ours { fill: #1f883d } line { stroke: #59636e }
        .stopped { fill: none; stroke: #9198a1; stroke-dasharray: 4 3 }
        @media (prefers-color-scheme: dark) {
        text { fill: #e6edf3 } .note { fill: #9198a1 } .other { fill: #656c76 } .ours { fill: #3fb950 } line { stroke: #9198a1 }
        }
        </style>
        <text x="10" y="22" font-size="16">%s</text>
        <text class="note" x="10" y="42">%s</text>
        %s</svg>
        """,
        height, title, subtitle, content);
  }
}
