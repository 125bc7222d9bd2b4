/* Parses a correction of data that robots have collected (robot_collected_data.h). Such a
 * correction targets the case.collection record, and its field is a fact that no other record
 * holds, such as 工作单位 (employer). If several parties could be meant, the field starts with a
 * name or number from the collected data: 王思远的工作单位 (Wang Siyuan's employer). */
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
/* Releases what the argument owns. Use with DEFER. */
void collected_data_correction_fini(struct collected_data_correction *c);

/* Parses a correction of data that robots collected. GZ_MISSING: the field cannot be corrected, or
 * no matching party has it. GZ_MALFORMED: the value is invalid. After these errors, and if several
 * parties match, `hint` explains how to write the correction. */
enum gz_err collected_data_parse_correction(const json_t *collected_items, struct bytes field,
                                            struct bytes                      value,
                                            struct collected_data_correction *out,
                                            char hint[INTAKE_HINT_SIZE]);
/* Returns whether the name denotes a correctable field among those that robots collect about a
 * loan's parties, such as the employer. */
bool        collected_field_is_correctable(struct bytes field);
