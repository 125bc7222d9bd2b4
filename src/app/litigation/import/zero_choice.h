/* What a person has said of a file's balances of zero that no known money explains. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "litigation/memory_pool.h"

/* An unanswered zero holds back the import. */
enum zero_meaning { ZERO_UNANSWERED, ZERO_REPAID, ZERO_WRITTEN_OFF, ZERO_SOLD, ZERO_MEANINGS };
struct zero_choices {
    enum zero_meaning of_file;
    struct zero_choice {
        const char       *contract_no;
        enum zero_meaning means;
    }     *all; /* the rows that differ */
    size_t n;
};

/* Returns ZERO_UNANSWERED for an unknown name. */
enum zero_meaning zero_choice_meaning_of(struct bytes name);
/* Reads the member "zeros" of a SheetChoices. GZ_MALFORMED comes with *why. */
enum gz_err       zero_choice_decode_all(const json_t *choices, struct memory_pool *pool,
                                         struct zero_choices *out, struct buf *why);
json_t           *zero_choice_encode_all(const struct zero_choices *choices);
enum zero_meaning zero_choice_find(const struct zero_choices *choices, const char *contract_no);
