package dlsms.integration.sheet.limits;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An append-only list of strings, stored as UTF-8 with four bytes of overhead each. It grows in small blocks, so it is
 * never copied. Any thread may read it once it is complete.
 */
public final class PackedStrings {

    private static final int BLOCK_LENGTH = 1 << 13;

    private final ReadBudget budget;
    private final List<byte[]> blocks = new ArrayList<>();
    private final List<int[]> endOffsets = new ArrayList<>();
    private int size;

    public PackedStrings(ReadBudget budget) {
        this.budget = budget;
    }

    public int size() {
        return size;
    }

    public void add(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        budget.consume(FileLimit.TEXT_BYTES, bytes.length + Integer.BYTES);
        int start = startOffset(size);
        int copiedBytes = 0;
        while (copiedBytes < bytes.length) {
            int offset = (start + copiedBytes) % BLOCK_LENGTH;
            if (offset == 0) {
                blocks.add(new byte[BLOCK_LENGTH]);
            }
            int length = Math.min(bytes.length - copiedBytes, BLOCK_LENGTH - offset);
            System.arraycopy(bytes, copiedBytes, blocks.getLast(), offset, length);
            copiedBytes += length;
        }
        if (size % BLOCK_LENGTH == 0) {
            endOffsets.add(new int[BLOCK_LENGTH]);
        }
        endOffsets.getLast()[size % BLOCK_LENGTH] = start + bytes.length;
        size += 1;
    }

    public String get(int index) {
        int start = startOffset(Objects.checkIndex(index, size));
        byte[] bytes = new byte[startOffset(index + 1) - start];
        int copiedBytes = 0;
        while (copiedBytes < bytes.length) {
            int offset = (start + copiedBytes) % BLOCK_LENGTH;
            int length = Math.min(bytes.length - copiedBytes, BLOCK_LENGTH - offset);
            System.arraycopy(blocks.get((start + copiedBytes) / BLOCK_LENGTH), offset, bytes, copiedBytes, length);
            copiedBytes += length;
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private int startOffset(int index) {
        return index == 0 ? 0 : endOffsets.get((index - 1) / BLOCK_LENGTH)[(index - 1) % BLOCK_LENGTH];
    }
}
