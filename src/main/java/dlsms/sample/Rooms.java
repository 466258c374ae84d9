package dlsms.sample;

import dlsms.sample.Room.Building;
import dlsms.sample.Room.Name;
import dlsms.sample.Room.Occupancy;
import java.util.List;
import java.util.Map;

/** The buildings and rooms of the sample library. {@link FloorPlan} explains the drawings. */
final class Rooms {

    /** The branch that the pages show first, because it is first in alphabetical order. */
    static final Building CITY_CAMPUS =
            new Building(new Name("City Campus", Map.of("de", "Campus Innenstadt", "zh", "市中心校区")), 8, 24);

    /** This branch never closes, so that the sample can be tried at night. */
    static final Building LAW_LIBRARY =
            new Building(new Name("Law Library", Map.of("de", "Rechtsbibliothek", "zh", "法学图书馆")), 0, 24);

    static final List<Building> BUILDINGS = List.of(CITY_CAMPUS, LAW_LIBRARY);

    /**
     * The area that the pages show first. It must contain the branch's first seat, which the student page starts with.
     * It must also be first in alphabetical order, which the staff page uses.
     */
    static final Room FIRST_ROOM = new Room(
            CITY_CAMPUS,
            new Name("Great Reading Room", Map.of("de", "Großer Lesesaal", "zh", "大阅览室")),
            "1",
            "R",
            new Occupancy(.92, false),
            """
            [ ~~~~~~~   ~~~~~~~
              p p p p   p p p p
            ! =======   ======= !
            ! o o o o   o o o o !

            ! p p p p   p p p p !
            ! =======   ======= !
              o o o o   o o o o

            ! p p p p   p p p p !
            ! =======   ======= !
              o o o o   o o o o

              m m m       s a a
              =====       =====
                   ENTRANCE
                                ]
            """);

    private static final Room SILENT_STUDY = new Room(
            CITY_CAMPUS,
            new Name("Silent Study", Map.of("de", "Stiller Bereich", "zh", "静音自习区")),
            "2",
            "S",
            new Occupancy(.97, true),
            """
            [ ~~~~~~~~~~  ~~~~~~~~~~
              = = = = = = = = = = = =
              p p p p p p p p p p p p

            ! p p p p p     p p p p p
            ! =========     =========
            ! p p p p p     p p p p p

            ! o o o o o     o o o a a
            ! =========     =========
              o o o o o     o o o s s
                     ENTRANCE
                                      ]
            """);

    /** An area in which one user can reserve several seats for a group. */
    static final Room LEARNING_COMMONS = new Room(
            CITY_CAMPUS,
            new Name("Learning Commons", Map.of("de", "Lernlandschaft", "zh", "学习共享空间")),
            "0",
            "L",
            new Occupancy(.8, false),
            """
            [ ~~~~~~~~~~~~~~~~~~~~~~~~~
                p p      p p      p p
              o === o  o === o  o === o !
                o o      o o      o o   !
                                        !
                p p      p p      a a   !
              o === o  o === o  o === o
                o o      o o      o o

              s s s s
              =======  ENTRANCE   CAFÉ
                                        ]
            """);

    private static final Room MEDIA_LAB = new Room(
            CITY_CAMPUS,
            new Name("Media Lab", Map.of("de", "Medienlabor", "zh", "多媒体室")),
            "2",
            "M",
            new Occupancy(.7, false),
            """
            [
            ! =======   =======
            ! m m m m   m m m m

            ! =======   =======
            ! m m m m   m m m m

            ! =======   =======
            ! m m m m   m m m m

              =======   =======
              m m m m   m m a a
              PRINTER  ENTRANCE
                                ]
            """);

    private static final Room GROUP_ROOMS = new Room(
            CITY_CAMPUS,
            new Name("Group Rooms", Map.of("de", "Gruppenräume", "zh", "研讨室")),
            "3",
            "G",
            new Occupancy(.95, false),
            """
            [ ~~~ [ ~~~ [ ~~~ [ ~~~
              ===   ===   ===   ===
               4     4     x     8
                  ]     ]     ]     ]
                     CORRIDOR

            [     [     [     [
               4     6     6     8
              ===   ===   ===   ===
                  ]     ]     ]     ]

              2 2  BOOTHS
              = =
            """);

    private static final Room LAW_READING_ROOM = new Room(
            LAW_LIBRARY,
            new Name("Law Reading Room", Map.of("de", "Juristischer Lesesaal", "zh", "法学阅览室")),
            "1",
            "J",
            new Occupancy(.92, true),
            """
            [ ~~~~~~~~~     ~~~~~~~~~
              p p p p p     p p p p p
              =========     ========= !
              p p p p p     p p p p p !
                                      !
              o o o o o     o o o o o !
              =========     ========= !
              o o o o o     o o o o o

              a a m m
              =======     ENTRANCE
                                      ]
            """);

    private static final Room GALLERY = new Room(
            LAW_LIBRARY,
            new Name("Gallery", Map.of("de", "Galerie", "zh", "楼廊")),
            "2",
            "E",
            new Occupancy(.55, true),
            """
            [ ~~~~~~~~~~~~~~~~~
              = = = = = = = = =
              p p p p p p p p p

            ! = p [         p = !
                   ATRIUM
            ! = p        ]  p = !

              o o o       s s s
              = = =       = = =
                   STAIRS
                                ]
            """);

    static final List<Room> ALL =
            List.of(FIRST_ROOM, SILENT_STUDY, LEARNING_COMMONS, MEDIA_LAB, GROUP_ROOMS, LAW_READING_ROOM, GALLERY);

    /** The rooms in which staff make rounds. */
    static final List<Room> BUSIEST = List.of(FIRST_ROOM, SILENT_STUDY, LAW_READING_ROOM);

    private Rooms() {}
}
