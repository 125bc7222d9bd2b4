/* Cuts the text of orders into the words that are compared. White space is left out. Pure. */
#pragma once
#include "litigation/judged/written_number.h"
#include "litigation/memory_pool.h"

enum orders_word_kind {
    WORD_NEUTRAL, /* Punctuation, or a known word that decides nothing, such as 偿还. */
    WORD_STOP,    /* The end of a sentence. */
    /* A difference in any of the following kinds is material. */
    WORD_CHARACTER, /* One character that belongs to no known word. */
    WORD_TERM,
    WORD_NAME,
    WORD_NUMBER,
};
struct orders_word {
    enum orders_word_kind kind;
    struct bytes          text;     /* As it is written. The words' texts adjoin each other. */
    int                   unit;     /* A number's unit. */
    exact                 key;      /* Synonyms have the same kind, unit and key. */
    int                   spelling; /* Equal words also have the same spelling. */
};
struct orders_words {
    struct orders_word *all;
    size_t              n;
};
/* The names of the case's parties and collateral. Each is one word, whatever numerals it has. */
struct orders_names {
    struct bytes *all;
    size_t        n;
};

/* All texts are UTF-8. The result is in the pool, which the caller checks. */
struct orders_words orders_words_split(struct bytes text, struct orders_names names,
                                       struct memory_pool *pool);
