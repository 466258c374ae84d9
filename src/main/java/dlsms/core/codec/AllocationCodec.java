package dlsms.core.codec;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.StoredAllocation;
import dlsms.wire.command.StoredApplication;
import dlsms.wire.command.StoredTerms;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes allocations and applications. */
final class AllocationCodec {

    private AllocationCodec() {}

    static StoredAllocation encode(Allocation allocation) {
        DrawProgress draw = allocation.draw();
        var stored = StoredAllocation.newBuilder()
                .setId(allocation.number())
                .setTerms(encode(allocation.terms()))
                .setStart(Micros.of(allocation.period().start()))
                .setEnd(Micros.of(allocation.period().end()))
                .setAnnounced(Micros.of(allocation.announced()))
                .setMismatches(draw.mismatches())
                .setRounds(draw.rounds())
                .setArchived(allocation.archived());
        draw.freeze()
                .ifPresent(freeze -> stored.setFreeze(encodeDated(freeze.time(), freeze.sha256()))
                        .setTickets(freeze.tickets()));
        draw.entries()
                .forEach(entry -> stored.addEntries(encodeDated(entry.time(), entry.number())
                        .setUserId(entry.by().value())));
        draw.drawn().ifPresent(drawn -> stored.setDrawn(encodeDated(drawn.time(), drawn.number())));
        allocation.changes().forEach(change -> stored.addChanges(encode(change)));
        allocation
                .cancelled()
                .ifPresent(cancelled -> stored.setCancelled(encodeDated(cancelled.time(), cancelled.reason())));
        return stored.build();
    }

    private static StoredAllocation.Dated.Builder encodeDated(Instant time, String text) {
        return StoredAllocation.Dated.newBuilder().setTime(Micros.of(time)).setText(text);
    }

    private static StoredAllocation.Change.Builder encode(Allocation.PlaceChange change) {
        return StoredAllocation.Change.newBuilder()
                .setKind(change.kind().name())
                .setPlaceId(change.place())
                .setAfterRound(change.afterRound())
                .setTime(Micros.of(change.time()))
                .setReason(change.reason());
    }

    static Allocation decode(StoredAllocation stored) {
        var draw = new DrawProgress(
                optionalIf(stored.hasFreeze(), stored.getFreeze())
                        .map(freeze ->
                                new DrawProgress.Freeze(decodeTime(freeze), freeze.getText(), stored.getTickets())),
                stored.getEntriesList().stream()
                        .map(entry -> new DrawProgress.Entry(
                                new UserId(entry.getUserId()), entry.getText(), decodeTime(entry)))
                        .toList(),
                stored.getMismatches(),
                optionalIf(stored.hasDrawn(), stored.getDrawn())
                        .map(drawn -> new DrawProgress.Drawn(drawn.getText(), decodeTime(drawn))),
                stored.getRounds());
        return new Allocation(
                stored.getId(),
                decode(stored.getTerms()),
                LoanCodec.decodeSlot(stored.getStart(), stored.getEnd()),
                Micros.toInstant(stored.getAnnounced()),
                draw,
                stored.getChangesList().stream().map(AllocationCodec::decode).toList(),
                optionalIf(stored.hasCancelled(), stored.getCancelled())
                        .map(each -> new Allocation.Cancellation(decodeTime(each), each.getText())),
                stored.getArchived());
    }

    private static <T> Optional<T> optionalIf(boolean isPresent, T value) {
        return isPresent ? Optional.of(value) : Optional.empty();
    }

    private static Instant decodeTime(StoredAllocation.Dated dated) {
        return Micros.toInstant(dated.getTime());
    }

    private static Allocation.PlaceChange decode(StoredAllocation.Change change) {
        return new Allocation.PlaceChange(
                LoanCodec.parseEnum(Allocation.PlaceChange.Kind.class, change.getKind()),
                change.getPlaceId(),
                change.getAfterRound(),
                Micros.toInstant(change.getTime()),
                change.getReason());
    }

    static StoredTerms encode(AllocationTerms terms) {
        var stored = StoredTerms.newBuilder()
                .setTitle(terms.title())
                .setNote(terms.note())
                .setBranch(terms.branch())
                .addAllPlaceIds(terms.places())
                .setDays(LoanCodec.encode(terms.days()))
                .setApplyUntil(Micros.of(terms.applyUntil()))
                .addAllGroups(terms.applicants().groups())
                .setUnconfirmed(terms.applicants().unconfirmed())
                .setNumber(encode(terms.number()))
                .setSubstitute(encode(terms.substitute()))
                .setAnswerHours(terms.answerHours())
                .setExtensionDays(terms.extensionDays());
        terms.applicants()
                .weights()
                .forEach((group, weight) ->
                        stored.addWeightsBuilder().setGroup(group).setWeight(weight));
        return stored.build();
    }

    private static StoredTerms.Source.Builder encode(PublicNumber number) {
        return StoredTerms.Source.newBuilder()
                .setName(number.name())
                .setUrl(number.url())
                .setTime(Micros.of(number.time()))
                .setCount(number.count());
    }

    static AllocationTerms decode(StoredTerms stored) {
        var weights = new TreeMap<String, Integer>();
        stored.getWeightsList().forEach(weight -> weights.put(weight.getGroup(), weight.getWeight()));
        return new AllocationTerms(
                stored.getTitle(),
                stored.getNote(),
                stored.getBranch(),
                stored.getPlaceIdsList(),
                LoanCodec.decode(stored.getDays()),
                Micros.toInstant(stored.getApplyUntil()),
                new AllocationTerms.Applicants(stored.getGroupsList(), stored.getUnconfirmed(), weights),
                decode(stored.getNumber()),
                decode(stored.getSubstitute()),
                stored.getAnswerHours(),
                stored.getExtensionDays());
    }

    private static PublicNumber decode(StoredTerms.Source source) {
        return new PublicNumber(
                source.getName(), source.getUrl(), Micros.toInstant(source.getTime()), source.getCount());
    }

    static StoredApplication encode(Application application) {
        Ticket ticket = application.ticket();
        Application.Award award = application.award();
        var stored = StoredApplication.newBuilder()
                .setId(application.number())
                .setAllocationId(application.allocation())
                .setUserId(application.user().value())
                .setCode(ticket.code())
                .setWeight(ticket.weight())
                .addAllWishes(ticket.wishes())
                .setAnyOther(ticket.anyOther())
                .setStatus(application.status().name())
                .setPlaceId(award.place())
                .setLoanId(award.loan())
                .setKept(award.kept())
                .addAllKeptAfter(application.keptAfter());
        award.answerBy().map(Micros::of).ifPresent(stored::setAnswerBy);
        application
                .leaving()
                .ifPresent(leaving -> stored.getLeavingBuilder()
                        .setWhy(leaving.why().name())
                        .setAfterRound(leaving.afterRound())
                        .setTime(Micros.of(leaving.time()))
                        .setReason(leaving.reason()));
        return stored.build();
    }

    static Application decode(StoredApplication stored) {
        return new Application(
                stored.getId(),
                stored.getAllocationId(),
                new UserId(stored.getUserId()),
                new Ticket(stored.getCode(), stored.getWeight(), stored.getWishesList(), stored.getAnyOther()),
                LoanCodec.parseEnum(Application.Status.class, stored.getStatus()),
                new Application.Award(
                        stored.getPlaceId(),
                        ValueCodec.optionalInstant(stored.hasAnswerBy(), stored.getAnswerBy()),
                        stored.getLoanId(),
                        stored.getKept()),
                stored.getKeptAfterList(),
                optionalIf(stored.hasLeaving(), stored.getLeaving())
                        .map(leaving -> new Application.Leaving(
                                LoanCodec.parseEnum(Application.Why.class, leaving.getWhy()),
                                leaving.getAfterRound(),
                                Micros.toInstant(leaving.getTime()),
                                leaving.getReason())));
    }
}
