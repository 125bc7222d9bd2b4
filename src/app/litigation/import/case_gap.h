/* A gap refuses no row of cases. What cannot be used without the missing value is kept as a memo
 * instead, and the preview says so. */
#pragma once
#include "app/litigation/import/stored_case.h"

/* Takes such values out of `given`, and marks their cells as set aside. `stored` is the case that
 * is already there, whose values fill gaps too, or NULL. */
void case_gap_set_aside(struct imported_case *given, struct stored_case *stored,
                        struct import_row *row);
/* Earlier releases stored the column 违约金 among the costs, where it must not stay beside itself.
 * Call this before anything is carried over from the stored balance. */
void case_gap_take_damages_out_of_costs(struct imported_case *given, const struct stored_case *s);
/* Does what case_gap_set_aside does for a further row, whose freezes have just been added to the
 * case. */
void case_gap_set_aside_freezes(struct imported_case *given, struct stored_case *stored,
                                struct import_row *row);
/* A new freeze's kind decides how long it may last. The thing's name often tells it, and the rank
 * too, as 望江路8号房产（轮候查封） does. */
void case_gap_complete_new_freeze(struct imported_freeze *f);
/* Call these two for each row before it is decoded. */
void case_gap_set_aside_party_cells(struct import_row *row);
void case_gap_set_aside_freeze_cells(struct import_row *row);
