package dlsms.service;

/**
 * The numbers of people who get a notice, by the channels through which they want it and can receive it. Whether the
 * node sends through these channels is not considered.
 */
public record Recipients(int mailAndPush, int mailOnly, int pushOnly, int neither) {

    public static final Recipients NONE = new Recipients(0, 0, 0, 0);

    public int total() {
        return mailAndPush + mailOnly + pushOnly + neither;
    }
}
