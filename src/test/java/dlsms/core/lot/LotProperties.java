package dlsms.core.lot;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.lot.Placement.Claim;
import dlsms.tier.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks that the draw order and the placement are fair for any ticket list and public number. */
class LotProperties {

    private static final int DRAWS = 20_000;

    /** The tolerance in standard deviations. A fair draw exceeds it in one of 500 million comparisons. */
    private static final double DEVIATIONS_MAX = 6;

    @Property(tries = 6)
    @Tier.Release
    void chanceOfComingFirstIsProportionalToTicketWeight(@ForAll long seed) {
        var dice = new Random(seed);
        List<Ticket> tickets = tickets(dice, dice.nextInt(2, 7), 1);
        assertThat(deviations(tickets, seed, tickets)).isLessThan(DEVIATIONS_MAX);
    }

    /** The announced weights are 1, 2, 3 and 4, but one ticket enters the draw with a weight that is off by one. */
    @Example
    @Tier.Release
    void fairnessCheckDetectsAWrongWeight() {
        List<Ticket> announced = IntStream.rangeClosed(1, 4)
                .mapToObj(weight -> new Ticket("T" + weight, weight, List.of(), true))
                .toList();
        assertThat(deviations(announced, 1, announced)).isLessThan(DEVIATIONS_MAX);
        for (int[] wrong : new int[][] {{0, 2}, {1, 1}, {3, 5}}) {
            var drawn = new ArrayList<>(announced);
            drawn.set(wrong[0], announced.get(wrong[0]).withWeight(wrong[1]));
            assertThat(deviations(announced, 1, drawn)).isGreaterThan(2 * DEVIATIONS_MAX);
        }
    }

    /** Returns the largest difference between a ticket's actual and expected number of wins, in standard deviations. */
    private static double deviations(List<Ticket> announced, long seed, List<Ticket> drawn) {
        var firsts = new TreeMap<String, Integer>();
        for (int draw = 0; draw < DRAWS; draw++) {
            firsts.merge(
                    DrawOrder.of(seed + "-" + draw, drawn, ticket -> ticket)
                            .getFirst()
                            .code(),
                    1,
                    Integer::sum);
        }
        double all = announced.stream().mapToInt(Ticket::weight).sum();
        return announced.stream()
                .mapToDouble(ticket -> {
                    double share = ticket.weight() / all;
                    return Math.abs(firsts.getOrDefault(ticket.code(), 0) - DRAWS * share)
                            / Math.sqrt(DRAWS * share * (1 - share));
                })
                .max()
                .orElseThrow();
    }

    @Property(tries = 50)
    void incrementalDrawGivesTheSameOrderAsASingleDraw(@ForAll long seed) {
        var dice = new Random(seed);
        List<Ticket> tickets = tickets(dice, 50, 1);
        var order = new DrawOrder<>("1", tickets, ticket -> ticket);
        assertThat(order.advance(dice.nextInt(1, 50))).isFalse();
        assertThat(order.all()).containsExactlyElementsOf(DrawOrder.of("1", tickets.reversed(), ticket -> ticket));
    }

    @Property(tries = 300)
    void placementMatchesTheNaiveAlgorithm(@ForAll long seed) {
        var dice = new Random(seed);
        int count = dice.nextInt(1, 12);
        List<Integer> free = shuffled(dice, count);
        List<Claim> claims = tickets(dice, dice.nextInt(15), count).stream()
                .map(ticket ->
                        new Claim(ticket, free.isEmpty() || dice.nextBoolean() ? Placement.NONE : free.removeLast()))
                .toList();
        assertThat(Placement.assign(claims, free)).containsExactly(naive(claims, new TreeSet<>(free)));
    }

    private static int[] naive(List<Claim> claims, TreeSet<Integer> free) {
        int[] places = claims.stream().mapToInt(Claim::place).toArray();
        for (int at = 0; at < places.length; at++) {
            int old = places[at];
            Ticket ticket = claims.get(at).ticket();
            Optional<Integer> better = ticket.wishes().stream()
                    .takeWhile(wish -> wish != old)
                    .filter(free::contains)
                    .findFirst()
                    .or(() -> old == Placement.NONE && ticket.anyOther()
                            ? free.stream().findFirst()
                            : Optional.empty());
            if (better.isPresent()) {
                places[at] = better.get();
                free.remove(better.get());
                free.add(old);
                free.remove(Placement.NONE);
                at = -1;
            }
        }
        return places;
    }

    /** Excludes tickets that accept any place, because they never move from one fallback place to another. */
    @Property(tries = 300)
    void refillingAfterWithdrawalsEqualsADrawAmongTheRemainingTickets(@ForAll long seed) {
        var dice = new Random(seed);
        List<Integer> places = shuffled(dice, dice.nextInt(1, 12));
        List<Ticket> tickets = tickets(dice, dice.nextInt(20), places.size()).stream()
                .filter(ticket -> !ticket.anyOther())
                .toList();
        int[] first = Placement.assign(withoutPlaces(tickets), places);
        List<Claim> staying = new ArrayList<>();
        for (int at = 0; at < first.length; at++) {
            if (dice.nextInt(3) > 0) {
                staying.add(new Claim(tickets.get(at), first[at]));
            }
        }
        var free = new ArrayList<>(places);
        free.removeAll(staying.stream().map(Claim::place).toList());
        assertThat(Placement.assign(staying, free))
                .containsExactly(Placement.assign(
                        withoutPlaces(staying.stream().map(Claim::ticket).toList()), places));
    }

    private static List<Claim> withoutPlaces(List<Ticket> tickets) {
        return tickets.stream().map(ticket -> new Claim(ticket, Placement.NONE)).toList();
    }

    private static List<Ticket> tickets(Random dice, int count, int places) {
        return IntStream.range(0, count)
                .mapToObj(any -> RandomTickets.of(dice, shuffled(dice, places)))
                .toList();
    }

    private static List<Integer> shuffled(Random dice, int places) {
        var all = new ArrayList<>(IntStream.rangeClosed(1, places).boxed().toList());
        Collections.shuffle(all, dice);
        return all;
    }
}
