/* Labels that distinguish parties with the same name. A label is the party's name. If another party
 * has that name too, a suffix adds the last digits of the identity number or credit code, as in
 * 李娜（尾号2646）. Pure. */
#pragma once
#include "litigation/memory_pool.h"

/* The data for labelling a party so that it differs from other parties of the same name. Set the
 * name and number, then call lengthen_id_suffix_to_distinguish_namesake for each other party. */
struct namesake_label_input {
    struct bytes name, id_number;
    size_t id_suffix_length; /* how many final characters of the identity number the label needs */
};
void lengthen_id_suffix_to_distinguish_namesake(struct namesake_label_input *party,
                                                struct bytes                 other_name,
                                                struct bytes                 other_id_number);

/* The suffix that tells parties with the same name apart by the last digits of their identity
 * number, such as （尾号2646）. It is "" for a party without a namesake or without a number. */
struct party_namesake_suffix {
    char text[96];
} party_namesake_suffix_of(const struct namesake_label_input *party);
const char *party_label_with_namesake_suffix(const struct namesake_label_input *party,
                                             struct memory_pool                *pool);

/* Returns the party's name without the identity-number suffix that tells namesakes apart. */
struct bytes party_label_strip_namesake_suffix(struct bytes label);
/* Whether the label consists of this name and a suffix with the last digits of this identity
 * number. */
bool         party_label_matches(struct bytes label, struct bytes name, struct bytes id_number);
/* Whether two names or labels certainly mean different parties. An empty one may mean anybody. */
bool         party_labels_differ(struct bytes a, struct bytes b);
