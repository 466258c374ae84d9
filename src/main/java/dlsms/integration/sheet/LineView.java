package dlsms.integration.sheet;

import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/** An unmodifiable list of table rows, whose elements are created on each access instead of being stored. */
final class LineView extends AbstractList<SheetFile.Line> implements RandomAccess {

    private final int size;
    private final IntFunction<SheetFile.Line> lineFactory;

    LineView(int size, IntFunction<SheetFile.Line> line) {
        this.size = size;
        this.lineFactory = line;
    }

    @Override
    public SheetFile.Line get(int index) {
        return lineFactory.apply(Objects.checkIndex(index, size));
    }

    @Override
    public int size() {
        return size;
    }
}
