package io.meshspan.store.segment;

import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import java.util.List;

/**
 * The stored codes of enums: each constant's index in these lists. New constants must be appended.
 */
public final class EnumCodes {
  public static final List<SpanKind> KINDS =
      List.of(
          SpanKind.UNSPECIFIED,
          SpanKind.INTERNAL,
          SpanKind.SERVER,
          SpanKind.CLIENT,
          SpanKind.PRODUCER,
          SpanKind.CONSUMER);

  public static final List<Status.Code> STATUSES =
      List.of(Status.Code.UNSET, Status.Code.OK, Status.Code.ERROR);

  static final List<Place> PLACES = List.of(Place.SPAN, Place.EVENT, Place.LINK);
  static final List<Column.Type> TYPES =
      List.of(
          Column.Type.STRING,
          Column.Type.BOOL,
          Column.Type.LONG,
          Column.Type.DOUBLE,
          Column.Type.NESTED,
          Column.Type.EMPTY);

  private EnumCodes() {}
}
