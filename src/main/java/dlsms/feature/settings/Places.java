package dlsms.feature.settings;

import dlsms.core.model.LibraryDetail;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.PlanShape;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.TextRule;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PartialChanges;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads and changes the details of the library, its branches and its areas. Thread-safe. */
public final class Places {

    private final Gateway gateway;

    public Places(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Returns the details of each place. Places that have only an id are omitted. */
    public Map<Scope, PlaceDetails> all(Call call) {
        return gateway.read(call, state -> state.places().details().all()).stream()
                .collect(Collectors.toMap(PlaceDetails::scope, Function.identity()));
    }

    private static Optional<Failure> validate(List<PlanShape> plan) {
        if (plan.size() > PlanShape.SHAPES_MAX) {
            return Optional.of(new Failure.Invalid(
                    Failure.InvalidReason.BAD_VALUE,
                    "plan",
                    "a plan has at most " + PlanShape.SHAPES_MAX + " shapes",
                    OptionalLong.of(PlanShape.SHAPES_MAX)));
        }
        return plan.stream()
                .filter(shape -> !shape.isOnPlan())
                .findFirst()
                .map(shape -> (Failure) Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE, "plan", "the shape " + shape + " does not lie on the plan"))
                .or(() -> plan.stream()
                        .flatMap(shape -> Inputs.text(TextRule.LABEL, shape.text()).stream())
                        .findFirst());
    }

    /** Returns the details of the whole library. */
    public PlaceDetails library(Call call) {
        return gateway.read(
                call, state -> state.places().details().get(Scope.ALL).orElse(PlaceDetails.empty(0, Scope.ALL)));
    }

    public PlaceDetails changeLibrary(Call call, PlaceDetails.Change change) {
        Inputs.check(
                change.name().flatMap(text -> Inputs.text(TextRule.BRANCH, text)),
                change.contact().flatMap(text -> Inputs.text(TextRule.CONTACT, text)),
                validate(change.library()),
                validateLanguage(change.library().getOrDefault(LibraryDetail.DEFAULT_LANGUAGE, "")));
        return gateway.change(call, new LibraryCommand.ChangePlace(Scope.ALL, change), PlaceDetails.class);
    }

    private static Optional<Failure> validate(Map<LibraryDetail, String> library) {
        return library.entrySet().stream()
                .flatMap(each -> each.getKey().findProblem(each.getValue()).stream()
                        .map(text -> (Failure) Failure.Invalid.of(
                                Failure.InvalidReason.BAD_VALUE, each.getKey().fieldName(), text)))
                .findFirst();
    }

    private Optional<Failure> validateLanguage(String tag) {
        List<String> availableLanguages = Blocking.compute(
                () -> List.copyOf(gateway.translations().names().keySet()));
        return tag.isEmpty() || availableLanguages.contains(tag)
                ? Optional.empty()
                : Optional.of(Inputs.invalid(
                        "default_language",
                        "default_language must be one of " + String.join(", ", availableLanguages)));
    }

    /** @param fieldOf returns the request's field for a language tag */
    private static Optional<Failure> validateNames(
            Map<String, String> names, TextRule rule, UnaryOperator<String> fieldOf) {
        if (names.size() > PlaceDetails.TRANSLATED_NAMES_MAX) {
            return Optional.of(
                    new Failure.Rejected(Refusal.limitReached("placeNamesMax", PlaceDetails.TRANSLATED_NAMES_MAX)));
        }
        return names.entrySet().stream()
                .flatMap(each -> validateName(each.getKey(), each.getValue(), rule, fieldOf).stream())
                .findFirst();
    }

    private static Optional<Failure> validateName(
            String tag, String name, TextRule rule, UnaryOperator<String> fieldOf) {
        return Inputs.checkLanguageKey("names", tag)
                .or(() -> Inputs.text(rule, name).map(failure -> withField(fieldOf.apply(tag), failure)));
    }

    /**
     * Returns the failure with its field name replaced by {@code name}. Needed for translated names, because their
     * validator reports the field of the default name.
     */
    private static Failure withField(String name, Failure failure) {
        return failure
                        instanceof
                        Failure.Invalid(Failure.InvalidReason reason, String field, String text, OptionalLong max)
                ? new Failure.Invalid(reason, name, text.replace(field, name), max)
                : failure;
    }

    /** Adds one of the library's own seat features, or replaces its names. Returns the library's details. */
    public OwnFeatures.Names setSeatFeature(Call call, String id, OwnFeatures.Names names) {
        SeatFeature feature = Inputs.ownFeature("feature_id", id);
        Inputs.check(
                Inputs.required(TextRule.FEATURE_NAME, names.name()),
                validateNames(names.translations(), TextRule.FEATURE_NAME, tag -> "names." + tag));
        PlaceDetails library = PartialChanges.apply(
                gateway,
                call,
                PlaceDetails.class,
                state -> new OwnFeatureCommand.SetSeatFeature(feature, withStoredNames(call, state, feature, names)));
        return OwnFeatures.of(library).all().get(feature);
    }

    /** Adds the translations that the caller has neither named nor seen. An empty one is removed. */
    private static OwnFeatures.Names withStoredNames(
            Call call, LibraryState state, SeatFeature feature, OwnFeatures.Names names) {
        var translations = new TreeMap<>(names.translations());
        OwnFeatures.Names stored =
                OwnFeatures.of(state.places().detailsOf(Scope.ALL)).all().get(feature);
        if (stored != null && !call.hasSeenSettings()) {
            stored.translations().forEach(translations::putIfAbsent);
        }
        translations.values().removeIf(String::isEmpty);
        return new OwnFeatures.Names(names.name(), translations);
    }

    /** Removes one of the library's own seat features. Returns the library's details. */
    public PlaceDetails removeSeatFeature(Call call, String id) {
        SeatFeature feature = Inputs.ownFeature("feature_id", id);
        return gateway.change(call, new OwnFeatureCommand.RemoveSeatFeature(feature), PlaceDetails.class);
    }

    /** Returns the public notices that haven't ended. */
    List<PublicNotice> notices(Call call) {
        return gateway.read(
                call,
                state -> PublicNotice.shownAt(
                        gateway.now(), state.places().details().all()));
    }

    /** Sets or replaces the public notice of the library or a branch. */
    PlaceDetails setNotice(Call call, PublicNotice notice) {
        Inputs.check(
                Inputs.required(TextRule.PUBLIC_NOTICE, notice.text()),
                Inputs.require(notice.isShownAt(gateway.now()), "end_time", "end_time must be in the future"));
        return changeNotice(call, notice.branch(), notice.toChange());
    }

    /** @param branch empty for the whole library */
    PlaceDetails removeNotice(Call call, String branch) {
        return changeNotice(call, branch, PublicNotice.removal());
    }

    private PlaceDetails changeNotice(Call call, String branch, PlaceDetails.Change change) {
        var scope = new Scope(branch, "");
        Inputs.check(Inputs.place(scope));
        return gateway.change(call, new LibraryCommand.ChangePlace(scope, change), PlaceDetails.class);
    }

    /** Changes the details of a branch or an area. */
    public PlaceDetails change(Call call, Scope scope, PlaceDetails.Change change) {
        if (scope.branch().isEmpty()) {
            throw new FailureException(Refusal.BRANCH_UNKNOWN);
        }
        Inputs.check(
                Inputs.place(scope),
                change.name().flatMap(text -> Inputs.text(TextRule.BRANCH, text)),
                validateNames(change.translatedNames(), TextRule.BRANCH, PlaceNameField::fieldOf),
                change.floor().flatMap(text -> Inputs.text(TextRule.FLOOR, text)),
                change.contact().flatMap(text -> Inputs.text(TextRule.CONTACT, text)),
                change.plan().flatMap(Places::validate));
        return gateway.change(call, new LibraryCommand.ChangePlace(scope, change), PlaceDetails.class);
    }
}
