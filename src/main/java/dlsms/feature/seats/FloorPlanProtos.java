package dlsms.feature.seats;

import dlsms.service.Inputs;
import dlsms.wire.v1.AreaPlan;
import dlsms.wire.v1.PlanShape;
import java.util.List;

/** Converts the shapes of an area's floor plan to and from API messages. */
final class FloorPlanProtos {

    private FloorPlanProtos() {}

    static AreaPlan toProto(List<dlsms.core.model.PlanShape> plan) {
        var message = AreaPlan.newBuilder();
        plan.forEach(shape -> message.addShapes(PlanShape.newBuilder()
                .setKind(PlanShape.Kind.valueOf(shape.kind().name()))
                .setX(shape.x())
                .setY(shape.y())
                .setWidth(shape.width())
                .setHeight(shape.height())
                .setText(shape.text())));
        return message.build();
    }

    /** Converts a floor plan from its message. A shape without a kind becomes a wall. */
    static List<dlsms.core.model.PlanShape> fromProto(AreaPlan message) {
        if (message.getShapesList().stream().anyMatch(shape -> shape.getKind() == PlanShape.Kind.UNRECOGNIZED)) {
            throw Inputs.badValue("plan", "plan contains a shape of an unknown kind");
        }
        return message.getShapesList().stream()
                .map(shape -> new dlsms.core.model.PlanShape(
                        shape.getKind().getNumber() > 0
                                ? dlsms.core.model.PlanShape.Kind.valueOf(
                                        shape.getKind().name())
                                : dlsms.core.model.PlanShape.Kind.WALL,
                        shape.getX(),
                        shape.getY(),
                        shape.getWidth(),
                        shape.getHeight(),
                        shape.getText()))
                .toList();
    }
}
