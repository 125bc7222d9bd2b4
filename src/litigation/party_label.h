/* Tells apart parties who have the same name. A party's label is his name, followed by the end of
 * his identity number or credit code if he has a namesake: 李娜（尾号2646）. Pure. */
#pragma once
#include "litigation/pool.h"

/* Start with a party's name and number, and compare him with every party of the loan or suit. */
struct party_naming {
    struct bytes name, number;
    size_t       tail; /* how many characters of the number his label needs */
};
void party_naming_compare(struct party_naming *own, struct bytes name, struct bytes number);

/* What follows the name in the label; "" for a party without a namesake or without a number. */
struct party_mark {
    char text[96];
} party_mark_of(const struct party_naming *own);
const char *party_label_of(const struct party_naming *own, struct pool *pool);

/* The text without its mark, if it has one. */
struct bytes party_label_name(struct bytes label);
/* Whether the text has a mark, and fits this name and number. */
bool         party_label_fits(struct bytes label, struct bytes name, struct bytes number);
/* Whether two names or labels certainly mean different parties. An empty one may mean anybody. */
bool         party_labels_differ(struct bytes a, struct bytes b);
