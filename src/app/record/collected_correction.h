/* A correction of what robots have brought (collected.h) names the record case.collection, and as
 * its field one of the facts that no other record holds: 工作单位, or 王思远的工作单位 where the
 * loan has several who could be meant. Before 的 stands a name or a number, as the cards have it.
 */
#pragma once
#include "app/record/collected.h"
#include "intake/intake_item.h"

#define COLLECTION_KIND "case.collection"

struct collected_correction {
    const char *of;     /* whose: his number; lives as long as the cards */
    const char *member; /* of a defendant: "employer", "guarantee/mode" */
    const char *label;
    json_t     *value;  /* as a suit writes it; owned */
    bool        is_one; /* nobody else could be meant */
};
void collected_correction_fini(struct collected_correction *c); /* for DEFER */

/* GZ_MISSING: the field names no such fact, or nobody who has it; GZ_MALFORMED: the fact takes no
 * such value. hint: then, and unless is_one, how to write it. */
enum gz_err collected_correction_read(const json_t *cards, struct bytes field, struct bytes value,
                                      struct collected_correction *out,
                                      char                         hint[INTAKE_HINT_SIZE]);
/* Does this field name such a fact, of whomever? */
bool        collected_correction_fits(struct bytes field);
