package dlsms.feature.imports.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Groups the rows that share a key, directly or through other rows (union-find). Not thread-safe. */
final class RowGroups {

    private final RowsByKey firstRowByKey = new RowsByKey();
    private final Map<Integer, Integer> parents = new HashMap<>(); // only rows that share a key

    void add(int row, String key) {
        int firstRow = firstRowByKey.putIfAbsent(key, row);
        if (firstRow > 0) {
            int group = groupOf(firstRow);
            parents.put(group, group);
            parents.put(groupOf(row), group);
        }
    }

    /** Returns the representative row of this row's group. */
    int groupOf(int row) {
        int group = row;
        while (parents.getOrDefault(group, group) != group) {
            int grandparent = parents.get(parents.get(group));
            parents.put(group, grandparent);
            group = grandparent;
        }
        return group;
    }

    /** Returns the rows that share a key with another. */
    List<Integer> groupedRows() {
        return List.copyOf(parents.keySet());
    }
}
