package dlsms.core.model.state;

import dlsms.core.lot.DrawOrder;
import dlsms.core.model.Application;
import dlsms.core.model.value.UserId;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The applications of one allocation. Read-only outside this package. Not thread-safe. */
public final class Applications {

    private final SortedMap<String, Cell> byCode = new TreeMap<>();
    private final SortedMap<UserId, Cell> byUser = new TreeMap<>();
    private final Map<Application.Status, SortedMap<Integer, Cell>> byStatus = new EnumMap<>(Application.Status.class);

    // The draw order, cached until the tickets change, because sorting thousands of hashes takes milliseconds.
    private Optional<DrawOrder<Cell>> cachedOrder = Optional.empty();

    /**
     * A mutable reference to an application. The indexes and the cached draw order all share these references, so an
     * application can be updated without recomputing the order.
     */
    private static final class Cell {
        private Application application;

        Cell(Application application) {
            this.application = application;
        }
    }

    Applications() {
        for (Application.Status status : Application.Status.values()) {
            byStatus.put(status, new TreeMap<>());
        }
    }

    void put(Application application) {
        Cell cell = byCode.computeIfAbsent(application.ticket().code(), code -> {
            cachedOrder = Optional.empty();
            return new Cell(application);
        });
        unindex(cell.application);
        cell.application = application;
        application.owner().ifPresent(user -> byUser.put(user, cell));
        byStatus.get(application.status()).put(application.number(), cell);
    }

    void remove(Application application) {
        unindex(byCode.remove(application.ticket().code()).application);
        cachedOrder = Optional.empty();
    }

    private void unindex(Application application) {
        byUser.remove(application.user());
        byStatus.get(application.status()).remove(application.number());
    }

    public int size() {
        return byCode.size();
    }

    /** Returns all applications ordered by ticket code, which reveals nothing about when they were submitted. */
    public Stream<Application> all() {
        return of(byCode.values());
    }

    public Optional<Application> byCode(String code) {
        return Optional.ofNullable(byCode.get(code)).map(cell -> cell.application);
    }

    public Optional<Application> of(UserId user) {
        return Optional.ofNullable(byUser.get(user)).map(cell -> cell.application);
    }

    /** Returns the applications that have not been anonymized. */
    public Stream<Application> nonAnonymized() {
        return of(byUser.values());
    }

    public Stream<Application> withStatus(Application.Status... statuses) {
        return Stream.of(statuses).flatMap(status -> of(byStatus.get(status).values()));
    }

    public int count(Application.Status... statuses) {
        return Stream.of(statuses)
                .mapToInt(status -> byStatus.get(status).size())
                .sum();
    }

    /** Returns the applications in the draw order that the public number determines. */
    public Stream<Application> inDrawOrder(String publicNumber) {
        return of(drawOrderFor(publicNumber).all());
    }

    /** Precomputes part of the draw order. Returns whether the order is complete. */
    boolean precomputeOrder(String publicNumber, int hashesMax) {
        return drawOrderFor(publicNumber).advance(hashesMax);
    }

    private DrawOrder<Cell> drawOrderFor(String publicNumber) {
        cachedOrder = cachedOrder
                .filter(kept -> kept.number().equals(publicNumber))
                .or(() ->
                        Optional.of(new DrawOrder<>(publicNumber, byCode.values(), cell -> cell.application.ticket())));
        return cachedOrder.orElseThrow();
    }

    private static Stream<Application> of(Collection<Cell> cells) {
        return cells.stream().map(cell -> cell.application);
    }
}
