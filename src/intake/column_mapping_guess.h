/* Guesses which record field each column of a sample file holds, first from the column's header and
 * then from its values. */
#pragma once
#include "intake/column_value_validity_test.h"

enum { GUESS_NONE = CATALOG_COLUMNS_MAX };

struct guessed_column_mapping {
    const struct kind *kind;
    struct guessed_row_id_columns {
        /* The columns that together identify a row; columns_n is 0 if none were found. */
        size_t columns_n, column_indexes[MAPPING_KEY_PARTS_MAX];
        /* The columns that identify a row must be written as a YAML list in the mapping file, for
         * example because there are several. */
        bool   needs_list_form;
        bool   is_named_by_header; /* The column's header says that it holds unique IDs. */
        bool   is_unique;          /* No two rows of the sample have the same key. */
    } key;
    struct field_guess_for_column {
        const struct kind_field *field; /* NULL if the column matches no field. */
        /* How well the column's header matches the field's names; 0 if the field was guessed from
         * the column's values alone. */
        unsigned                 score;
        /* The column holds only the field's time of day; another column has the date. */
        bool                     is_time_of_day;
        bool                     has_alternative;
        size_t alternative_column; /* An unused column that fits the same field. */
    } columns[CATALOG_COLUMNS_MAX];
    long weight; /* A score for how well the sample fits the guessed record kind. */
};
enum gz_err guess_fields_of_columns(const struct sample *s, const struct kind *k, struct time now,
                                    struct guessed_column_mapping *out);
/* Guesses from the headers alone, and looks for no row ID. `usual` has further names for each
 * field, separated by spaces. A field that is `derived` gets no column. */
enum gz_err guess_fields_by_headers(const struct sample *s, const struct kind *k,
                                    const char *const *usual, struct time now,
                                    struct guessed_column_mapping *out);
/* Returns the index of the column that was guessed to hold field `f`, or GUESS_NONE. */
size_t      mapping_guess_get_column_of_field(const struct guessed_column_mapping *g,
                                              const struct kind_field             *f);
/* Returns the column that holds the time of day of a timestamp field whose date is in another
 * column, or GUESS_NONE. */
size_t      mapping_guess_get_time_of_day_column(const struct guessed_column_mapping *g,
                                                 const struct kind_field             *f);
/* Returns true if a column was assigned to the field. For the event time (occurred_at), a column
 * assigned to the event date (occurred_on) counts too. */
bool        mapping_guess_has_column_for_field(const struct guessed_column_mapping *g,
                                               const struct kind_field             *f);
bool        mapping_guess_is_row_id_column(const struct guessed_column_mapping *g, size_t column);

/* Returns true if the column can still be assigned to a field or to the key that identifies
 * rows. */
bool mapping_guess_is_column_unassigned(const struct sample                 *s,
                                        const struct guessed_column_mapping *g, size_t column);

/* Guesses from the headers which column holds each row's unique ID. Call it before columns are
 * assigned to fields. Afterwards, guess_fallback_row_id_columns can try unused columns and
 * combinations of columns. */
enum gz_err guess_row_id_column_by_header(const struct sample *s, struct time now,
                                          struct guessed_column_mapping *g);
enum gz_err guess_fallback_row_id_columns(const struct sample *s, struct time now,
                                          struct guessed_column_mapping *g);

/* Finds the record kind that fits the sample best, and assigns the columns to its fields.
 * *runner_up receives a kind that fits nearly as well, or NULL. Returns GZ_MISSING if no kind fits.
 */
enum gz_err guess_record_kind(const struct sample *s, const struct catalog *c, struct time now,
                              struct guessed_column_mapping *out, const struct kind **runner_up);
