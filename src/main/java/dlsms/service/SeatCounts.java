package dlsms.service;

import dlsms.seat.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Counts how many seats were taken at the same time, to the second. Confined to one thread. */
public final class SeatCounts {

    private final Slot when;

    /** Each change is twice its second in the period, plus one for a start. So ends sort before starts. */
    private int[] changes = new int[16];

    private int size;

    /** The greatest number of seats, and the first time at which it was reached. */
    public record Peak(int seats, Instant time) {}

    SeatCounts(Slot when) {
        this.when = when;
    }

    /** Counts one seat for the part of the slot that lies in the period. */
    void add(Slot slot) {
        Slot part = slot.within(when);
        long start = part.start().getEpochSecond() - when.start().getEpochSecond();
        long end = part.end().getEpochSecond() - when.start().getEpochSecond();
        if (start < end) {
            if (size == changes.length) {
                changes = Arrays.copyOf(changes, 2 * size);
            }
            changes[size++] = Math.toIntExact(2 * start + 1);
            changes[size++] = Math.toIntExact(2 * end);
        }
    }

    /** Is absent if no seat was taken. */
    public Optional<Peak> peak() {
        Arrays.sort(changes, 0, size);
        int seats = 0;
        var peak = new Peak(0, when.start());
        for (int at = 0; at < size; at++) {
            seats += step(at);
            if (seats > peak.seats()) {
                peak = new Peak(seats, when.start().plusSeconds(changes[at] / 2));
            }
        }
        return Optional.of(peak).filter(found -> found.seats() > 0);
    }

    /** Returns for how long exactly one seat was taken, exactly two, and so on up to the peak. */
    public List<Duration> lengths() {
        Arrays.sort(changes, 0, size);
        List<Duration> lengths = new ArrayList<>();
        int seats = 0;
        for (int at = 0; at < size; at++) {
            seats += step(at);
            if (seats > lengths.size()) {
                lengths.add(Duration.ZERO);
            }
            if (seats > 0) {
                lengths.set(seats - 1, lengths.get(seats - 1).plusSeconds(changes[at + 1] / 2 - changes[at] / 2));
            }
        }
        return lengths;
    }

    private int step(int at) {
        return changes[at] % 2 == 1 ? 1 : -1;
    }
}
