package dlsms.term;

import dlsms.core.model.value.Level;
import dlsms.term.judge.Finding;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Runs simulated terms for {@code bin/simulate --term}, prints their summary, and explains the first failure. */
final class Terms {

    private static final String USAGE =
            "usage: simulate --term [--seed N | --seeds FROM..TO | --minutes M [--seed FROM]]\n"
                    + "       [--days N] [--level N] [--threads N] [--explain TEXT]";

    private static final int TERMS_PER_PROGRESS_LINE = 25;

    private final AtomicLong finishedTerms = new AtomicLong();
    private final Summary summary = new Summary();
    private final AtomicLong nextSeed = new AtomicLong(1);
    private long lastSeed = 1;
    private Optional<Duration> duration = Optional.empty();
    private int days = TermSpec.WHOLE_TERM_DAYS;
    private Level level = Level.NEWEST;
    private int threads = Runtime.getRuntime().availableProcessors();
    private String explainFilter = "";
    private Optional<Failure> earliestFailure = Optional.empty();

    private record Failure(SimulatedTerm term, Finding finding) {

        Duration delay() {
            return Duration.between(term.layout.start, finding.time());
        }
    }

    /** Exits with 1 if a promise was broken, and with 2 if the arguments are invalid. */
    public static void main(String[] arguments) throws InterruptedException {
        var terms = new Terms();
        try {
            terms.parseArguments(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + USAGE);
            System.exit(2);
        }
        System.exit(terms.run() ? 0 : 1);
    }

    private void parseArguments(List<String> arguments) {
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String option = rest.next();
            if (!rest.hasNext()) {
                throw new IllegalArgumentException("unknown, or without a value: " + option);
            }
            String value = rest.next();
            switch (option) {
                case "--seed", "--seeds" -> {
                    String[] bounds = value.split("\\.\\.", 2);
                    nextSeed.set(Long.parseLong(bounds[0]));
                    lastSeed = Long.parseLong(bounds[bounds.length - 1]);
                }
                case "--minutes" -> duration = Optional.of(Duration.ofSeconds((long) (Double.parseDouble(value) * 60)));
                case "--days" -> days = Integer.parseInt(value);
                case "--level" ->
                    level = Level.of(Integer.parseInt(value))
                            .filter(known -> known.supports(Level.OLDEST))
                            .orElseThrow(
                                    () -> new IllegalArgumentException("this release has no rules for level " + value));
                case "--threads" -> threads = Integer.parseInt(value);
                case "--explain" -> explainFilter = value;
                default -> throw new IllegalArgumentException("unknown option: " + option);
            }
        }
        if (threads < 1 || days < 1 || lastSeed < nextSeed.get()) {
            throw new IllegalArgumentException("threads and days must be positive, and seeds ascending");
        }
        if (duration.isPresent() && !arguments.contains("--seed")) {
            nextSeed.set(System.currentTimeMillis() / 1_000 * 100_000); // so that each long run covers new seeds
        }
    }

    private boolean run() throws InterruptedException {
        System.out.println("from seed " + nextSeed + " on, at level " + level.number());
        long began = System.nanoTime();
        List<Thread> running = IntStream.range(0, threads)
                .mapToObj(number -> Thread.ofPlatform().start(() -> runSeeds(began)))
                .toList();
        for (Thread thread : running) {
            thread.join();
        }
        System.out.println(summary.text());
        earliestFailure.ifPresent(
                failure -> System.out.println(TermShrinker.explain(failure.term(), failure.finding())));
        return summary.hasPassed();
    }

    private void runSeeds(long began) {
        for (long seed = nextSeed.getAndIncrement();
                duration.isPresent()
                        ? System.nanoTime() - began < duration.get().toNanos()
                        : seed <= lastSeed;
                seed = nextSeed.getAndIncrement()) {
            summary.run(TermSpec.of(seed, level, days)).ifPresent(this::recordFindings);
            long count = finishedTerms.incrementAndGet();
            if (count % TERMS_PER_PROGRESS_LINE == 0) {
                System.out.println(count + " terms in "
                        + Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s");
            }
        }
    }

    /** Keeps the finding that needs the fewest days, because it is the quickest to reduce. */
    private synchronized void recordFindings(SimulatedTerm term) {
        for (Finding finding : term.judge.findings()) {
            long day = new Failure(term, finding).delay().toDays() + 1;
            System.out.println("seed " + term.spec.seed() + ": " + finding.kind() + " (day " + day + ")");
        }
        term.judge.findings().stream()
                .filter(finding -> finding.kind().contains(explainFilter))
                .findFirst()
                .map(finding -> new Failure(term, finding))
                .filter(next ->
                        earliestFailure.stream().allMatch(known -> next.delay().compareTo(known.delay()) < 0))
                .ifPresent(next -> earliestFailure = Optional.of(next));
    }
}
