package dlsms.integration.cache;

import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * The in-process cache. It stores the newest answer to each query, and evicts the least recently used ones when it is
 * full. Thread-safe, but must not be used on the main loop, which must never wait for a lock.
 */
final class LocalAnswers<T> {

    /** A single answer may use at most 1 / {@code ANSWERS_MIN} of the cache's memory. */
    private static final int ANSWERS_MIN = 8;

    private final long bytesMax;
    private final LinkedHashMap<Question, Held<T>> byUse = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    LocalAnswers(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** A key without its version. */
    private record Question(String cluster, String scope, String query) {

        static Question of(CacheKey key) {
            return new Question(key.cluster(), key.scope(), key.query());
        }
    }

    private record Held<T>(long version, CachedAnswer<T> answer, long bytes) {}

    /** Returns the cached answer if it is valid at {@code now}. */
    synchronized Optional<CachedAnswer<T>> get(CacheKey key, Instant now) {
        return Optional.ofNullable(byUse.get(Question.of(key)))
                .filter(held -> held.version() == key.version())
                .map(Held::answer)
                .filter(answer -> answer.holdsAt(now));
    }

    /** Returns the previous answer to the same query, even if it is outdated. */
    synchronized Optional<T> last(CacheKey key) {
        return Optional.ofNullable(byUse.get(Question.of(key)))
                .map(held -> held.answer().value());
    }

    /** Stores an answer, unless it is too large or a newer version is already cached. */
    synchronized void put(CacheKey key, CachedAnswer<T> answer, long answerBytes) {
        Question question = Question.of(key);
        Held<T> before = byUse.get(question);
        if (answerBytes > bytesMax / ANSWERS_MIN || (before != null && before.version() > key.version())) {
            return;
        }
        forget(question);
        byUse.put(question, new Held<>(key.version(), answer, answerBytes));
        bytes += answerBytes;
        Iterator<Held<T>> oldest = byUse.values().iterator();
        while (bytes > bytesMax) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }

    /** Evicts a scope's answers whose version is lower than {@code before}. */
    synchronized void drop(String scope, long before) {
        byUse.entrySet().removeIf(entry -> {
            boolean goes =
                    entry.getKey().scope().equals(scope) && entry.getValue().version() < before;
            bytes -= goes ? entry.getValue().bytes() : 0;
            return goes;
        });
    }

    /** Returns the approximate heap size of all answers. */
    synchronized long bytes() {
        return bytes;
    }

    synchronized int size() {
        return byUse.size();
    }

    private void forget(Question question) {
        Optional.ofNullable(byUse.remove(question)).ifPresent(held -> bytes -= held.bytes());
    }
}
