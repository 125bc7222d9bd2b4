/* The papers of one scanned file, told apart by the places behind their fields' names: 地址 is of
 * the first, 地址（第1页第2份） of another. Records keep the names, so it works for them too. Pure.
 */
#pragma once
#include "app/loan/collected_card.h"

/* Both return a new reference to {place: {name: what it had}}, in the order of the file, with the
 * first paper at "" and others at 第1页第2份 or 第2页. NULL: no memory. */
json_t *scan_sheet_of_fields(const json_t *fields); /* [{"name", …}] as in recognition.h */
json_t *scan_sheet_of_texts(json_t *texts);         /* {name: text} as in read_fields.h */

/* Which of card_papers it is; NULL: none. The first paper is of the file's kind, and another is
 * known by its fields. */
const struct card_paper *scan_sheet_card(enum recognition_kind of_file, const char *place,
                                         const json_t *paper);
