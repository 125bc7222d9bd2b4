/* Parses a correction of data that robots collected about a loan's party, such as the employer.
 * Such a correction targets the case.collection record, and concerns only facts that no other
 * record holds. If several parties could be meant, the field's label must start with the party's
 * name or number, as in 王思远的工作单位 (Wang Siyuan's employer). */
#pragma once
#include "app/record/robot_collected_data.h"
#include "intake/intake_item.h"

#define COLLECTION_KIND "case.collection"

struct collected_data_correction {
    /* The party's identity number or credit code. It points into the collected data. */
    const char *party_id_number;
    /* The corrected field's path in the JSON of a suit's defendant, such as "employer",
     * "guarantee/mode". */
    const char *json_path;
    const char *label;
    /* The corrected value, in the format that a suit uses. This struct owns it. */
    json_t     *value;
    bool        has_unique_party; /* Exactly one party of the loan matches the correction. */
};
void collected_data_correction_fini(struct collected_data_correction *c);

/* Parses a correction of data that robots collected. GZ_MISSING: the field cannot be corrected, or
 * the party is not found. GZ_MALFORMED: the value is invalid. `hint` receives advice for the user
 * after these errors, and also if several parties match. */
enum gz_err collected_data_parse_correction(const json_t *collected_items, struct bytes field,
                                            struct bytes                      value,
                                            struct collected_data_correction *out,
                                            char hint[INTAKE_HINT_SIZE]);
/* Returns whether the name denotes a correctable field among those that robots collect about a
 * loan's parties, such as the employer. */
bool        collected_field_is_correctable(struct bytes field);
