package dlsms.chaos;

import dlsms.wire.v1.Guest;
import dlsms.wire.v1.ReportPassageResponse.Effect;
import dlsms.wire.v1.Reservation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the answers that the {@link AnnexClients} received, and checks the final states against them. Thread-safe.
 */
final class AnnexLedger {
    private final EnumMap<Fact, List<Integer>> acknowledged = new EnumMap<>(Fact.class);
    private final SortedMap<String, Integer> brokenOff = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();
    private int outdated;

    /** A fact that stays true of a reservation once it is acknowledged. */
    enum Fact {
        CODE,
        GATE,
        CONFIRMED,
        DECLINED,
        APPROVED;

        boolean isTrueOf(Reservation held) {
            return switch (this) {
                case CODE -> held.hasCheckInTime() && held.getProof().equals("code");
                case GATE -> held.hasCheckInTime() && held.getProof().equals("gate");
                case CONFIRMED -> hasAnswer(held, Guest.Answer.CONFIRMED);
                case DECLINED -> hasAnswer(held, Guest.Answer.DECLINED);
                case APPROVED -> held.getParty().getApproved();
            };
        }

        private static boolean hasAnswer(Reservation held, Guest.Answer answer) {
            return held.getParty().getGuestsList().stream().anyMatch(guest -> guest.getAnswer() == answer);
        }
    }

    AnnexLedger() {
        Stream.of(Fact.values()).forEach(fact -> acknowledged.put(fact, new ArrayList<>()));
    }

    synchronized void acknowledged(Fact fact, int reservation) {
        acknowledged.get(fact).add(reservation);
    }

    /** Records the answer to a gate passage that is sent again as a new request. */
    synchronized void recordRepeatedPassage(Effect effect) {
        if (effect == Effect.OUTDATED) {
            outdated += 1;
        } else {
            wrong.add("a repeated passage was answered " + effect);
        }
    }

    /** Records that a refusal ended a visit. */
    synchronized void brokenOff(String reason) {
        brokenOff.merge(reason, 1, Integer::sum);
    }

    synchronized void wrong(String what) {
        wrong.add(what);
    }

    /**
     * Returns the violations.
     *
     * @param ends all reservations of the annex, by node
     */
    synchronized List<String> check(SortedMap<String, List<Reservation>> ends) {
        var broken = new ArrayList<>(wrong);
        acknowledged.forEach((fact, reservations) -> {
            if (reservations.isEmpty()) {
                broken.add("nothing of the kind " + fact + " was acknowledged");
            }
        });
        if (outdated == 0) {
            broken.add("no repeated passage was answered OUTDATED");
        }
        ends.forEach((node, held) -> broken.addAll(check(node, held)));
        return broken;
    }

    private List<String> check(String node, List<Reservation> held) {
        var broken = new ArrayList<String>();
        var byId = new TreeMap<Integer, Reservation>();
        held.forEach(each -> byId.put(each.getId(), each));
        acknowledged.forEach((fact, reservations) -> reservations.stream()
                .filter(id -> !byId.containsKey(id) || !fact.isTrueOf(byId.get(id)))
                .forEach(id -> broken.add(node + " has lost " + fact + " of reservation " + id)));
        held.stream()
                .filter(each -> each.hasCheckInTime() && !Fact.CODE.isTrueOf(each) && !Fact.GATE.isTrueOf(each))
                .forEach(each -> broken.add(node + " has reservation " + each.getId() + " checked in without a proof"));
        return broken;
    }

    synchronized List<String> lines() {
        var counts = new EnumMap<Fact, Integer>(Fact.class);
        acknowledged.forEach((fact, reservations) -> counts.put(fact, reservations.size()));
        return List.of(
                "presence and rooms, acknowledged: " + counts + ", repeated passages outdated: " + outdated,
                "visits ended by a refusal: " + brokenOff);
    }
}
