package dlsms.sim;

import java.util.PriorityQueue;

/**
 * Simulated time, as a queue of future events. Events at the same time run in the order in which they were scheduled.
 */
final class Timeline {
    private record Event(long micros, long sequence, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(micros, other.micros);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long nowMicros;
    private long sequence;
    private long eventCount;

    long nowMicros() {
        return nowMicros;
    }

    /** Returns the number of events that have run. */
    long eventCount() {
        return eventCount;
    }

    /** Schedules an action. A time in the past means now. */
    void scheduleAt(long micros, Runnable action) {
        sequence += 1;
        events.add(new Event(Math.max(micros, nowMicros), sequence, action));
    }

    void scheduleIn(long micros, Runnable action) {
        scheduleAt(nowMicros + micros, action);
    }

    /** Runs the next event. Returns false if there is none. */
    boolean runNext() {
        Event event = events.poll();
        if (event == null) {
            return false;
        }
        eventCount += 1;
        nowMicros = event.micros();
        event.action().run();
        return true;
    }
}
