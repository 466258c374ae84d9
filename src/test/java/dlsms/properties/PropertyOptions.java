package dlsms.properties;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The command-line options of {@code bin/properties}.
 *
 * @param lasting how long to keep starting new runs; if empty, each property runs once
 * @param seed the seed for a single run of each property; if empty, seeds are random
 * @param names classes, or properties as {@code Class.method}; if empty, all properties run
 */
record PropertyOptions(Optional<Duration> lasting, Optional<String> seed, int threads, List<String> names) {

    static final String USAGE = "usage: properties [--minutes M | --seed N] [--threads N] [CLASS | CLASS.PROPERTY]...";

    /** @throws IllegalArgumentException if the arguments are invalid */
    static PropertyOptions of(List<String> arguments) {
        Optional<Duration> lasting = Optional.empty();
        Optional<String> seed = Optional.empty();
        int threads = 1;
        var names = new ArrayList<String>();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String argument = rest.next();
            switch (argument) {
                case "--minutes" ->
                    lasting = Optional.of(Duration.ofMillis((long) (number(argument, rest, 0) * 60_000)));
                case "--seed" -> seed = Optional.of(value(argument, rest));
                case "--threads" -> threads = (int) number(argument, rest, 1);
                default -> names.add(name(argument));
            }
        }
        if (seed.filter(given -> !given.matches("-?\\d{1,19}")).isPresent()) {
            throw new IllegalArgumentException("--seed must be a number, not " + seed.get());
        }
        if (seed.isPresent() && lasting.isPresent()) {
            throw new IllegalArgumentException("--minutes draws new seeds, so --seed can't be given with it");
        }
        return new PropertyOptions(lasting, seed, threads, List.copyOf(names));
    }

    private static String name(String argument) {
        if (argument.startsWith("-")) {
            throw new IllegalArgumentException("unknown option " + argument);
        }
        return argument;
    }

    private static String value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return rest.next();
    }

    private static double number(String option, Iterator<String> rest, double min) {
        String value = value(option, rest);
        try {
            double number = Double.parseDouble(value);
            if (number >= min) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(option + " must be a number, not " + value, e);
        }
        throw new IllegalArgumentException(option + " must be at least " + (int) min + ", not " + value);
    }
}
