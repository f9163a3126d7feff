package dev.ordeal.checker.graph;

import java.util.Arrays;

/// Values in groups with numbers: those of group `g` are `items[start[g]] … items[start[g + 1] - 1]`.
public final class Groups {
    public final int[] start;
    public final int[] items;

    /// @param group of each value
    public Groups(Ints group, Ints values, int groups) {
        start = new int[groups + 1];
        for (int i = 0; i < group.size(); i++) {
            start[group.get(i) + 1]++;
        }
        for (int g = 0; g < groups; g++) {
            start[g + 1] += start[g];
        }
        int[] next = Arrays.copyOf(start, groups);
        items = new int[values.size()];
        for (int i = 0; i < items.length; i++) {
            items[next[group.get(i)]++] = values.get(i);
        }
    }

    public int[] of(int group) {
        return Arrays.copyOfRange(items, start[group], start[group + 1]);
    }
}
