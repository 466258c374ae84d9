package dlsms.bench;

import dlsms.process.SlotPool;
import dlsms.process.SlotPool.Hour;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Creates the benchmark's library workloads by name. */
final class LibraryWorkloads {
    static final List<String> NAMES =
            List.of("reserve", "reserve-once", "contend", "read-linearizable", "read-stale", "read-area", "mixed");

    /** Workloads that run only on request, because creating their hundred accounts takes half a minute. */
    static final List<String> STUDENTS = List.of("students", "students-ruled");

    private static final int RESERVE_SEATS = 100;

    private LibraryWorkloads() {}

    /**
     * Creates a workload, blocking if it has to add seats.
     *
     * @param name one of {@link #NAMES}
     */
    static Workload of(String name, BenchLibrary library) {
        return switch (name) {
            case "reserve" -> new Reserve(library, library.new Slots(RESERVE_SEATS), false);
            case "reserve-once" -> new Reserve(library, library.new Slots(RESERVE_SEATS), true);
            case "contend" -> new Contend(library);
            case "read-linearizable" -> new Read(library, hours(library), false);
            case "read-stale" -> new Read(library, hours(library), true);
            case "read-area" -> new ReadArea(library);
            case "mixed" ->
                new Mixed(
                        new Reserve(library, library.new Slots(RESERVE_SEATS), false),
                        new Read(library, hours(library), false),
                        new AtomicLong());
            case "students" -> library.students(name, library.new Slots(RESERVE_SEATS), false);
            case "students-ruled" -> library.students(name, library.new Slots(RESERVE_SEATS), true);
            default -> throw new IllegalArgumentException("no workload is called " + name);
        };
    }

    private static List<Hour> hours(BenchLibrary library) {
        var pool = new SlotPool(library.readSeats());
        return java.util.stream.Stream.generate(pool::next).limit(1000).toList();
    }

    /**
     * Reserves uncontended slots.
     *
     * @param once whether each call has a request id, so that it could be retried
     */
    private record Reserve(BenchLibrary library, BenchLibrary.Slots slots, boolean once) implements Workload {
        @Override
        public String name() {
            return once ? "reserve-once" : "reserve";
        }

        @Override
        public void send(AnswerCallback reply) {
            if (once) {
                library.reserveOnce(slots.next(), reply);
            } else {
                library.reserve(slots.next(), reply);
            }
        }

        @Override
        public boolean isFull() {
            return library.isFull() || slots.isLow();
        }

        @Override
        public void makeRoom() throws InterruptedException {
            library.makeRoom();
            slots.refill();
        }
    }

    /** Makes ten attempts at each slot of fifty seats, so that nine in ten calls get a conflict. */
    private static final class Contend implements Workload {
        private static final int SEATS = 50;
        private static final int ATTEMPTS_PER_SLOT = 10;

        private final BenchLibrary library;
        private final BenchLibrary.Slots slots;
        private final AtomicLong attempts = new AtomicLong();
        private volatile List<Hour> contendedSlots;

        private Contend(BenchLibrary library) {
            this.library = library;
            this.slots = library.new Slots(SEATS);
            this.contendedSlots = nextHour();
        }

        // Returns the next hour of every seat. The pool hands out one hour of all seats before the next hour.
        private List<Hour> nextHour() {
            var hour = new ArrayList<Hour>();
            for (int i = 0; i < SEATS; i++) {
                hour.add(slots.next());
            }
            return List.copyOf(hour);
        }

        @Override
        public String name() {
            return "contend";
        }

        @Override
        public void send(AnswerCallback reply) {
            if (attempts.incrementAndGet() % (SEATS * ATTEMPTS_PER_SLOT) == 0) {
                contendedSlots = nextHour();
            }
            library.reserve(contendedSlots.get(ThreadLocalRandom.current().nextInt(SEATS)), reply);
        }

        @Override
        public boolean isFull() {
            return library.isFull() || slots.isLow();
        }

        @Override
        public void makeRoom() throws InterruptedException {
            library.makeRoom();
            slots.refill();
        }
    }

    /** Asks whether one seat is free at a given hour. */
    private record Read(BenchLibrary library, List<Hour> hours, boolean stale) implements Workload {
        @Override
        public String name() {
            return stale ? "read-stale" : "read-linearizable";
        }

        @Override
        public void send(AnswerCallback reply) {
            library.check(hours.get(ThreadLocalRandom.current().nextInt(hours.size())), stale, reply);
        }
    }

    /** Lists the 25 seats of one area with a linearizable read. */
    private record ReadArea(BenchLibrary library) implements Workload {
        @Override
        public String name() {
            return "read-area";
        }

        @Override
        public void send(AnswerCallback reply) {
            library.list(reply);
        }
    }

    /** Makes nine linearizable reads for each reservation. */
    private record Mixed(Reserve write, Read read, AtomicLong calls) implements Workload {
        private static final int CALLS_PER_WRITE = 10;

        @Override
        public String name() {
            return "mixed";
        }

        @Override
        public void send(AnswerCallback reply) {
            (calls.incrementAndGet() % CALLS_PER_WRITE == 0 ? write : read).send(reply);
        }

        @Override
        public boolean isFull() {
            return write.isFull();
        }

        @Override
        public void makeRoom() throws InterruptedException {
            write.makeRoom();
        }
    }
}
