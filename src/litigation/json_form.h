/* Objects of a JSON document read by tables of their members, each with its type and its place in a
 * struct. Whatever does not fit becomes a refusal; nothing inside of a wrong value is looked at. A
 * member that is null counts as absent. Pure. */
#pragma once
#include "core/json_tree.h"
#include "litigation/refusal.h"

enum { FORM_MEMBERS_MAX = 32 };

enum form_type {
    FORM_MONEY,  /* struct money, above zero */
    FORM_RATE,   /* int32_t, ppm */
    FORM_DATE,   /* struct date */
    FORM_NUMBER, /* int: one that fits() */
    FORM_TRUTH,  /* bool */
    FORM_CHOICE, /* an enum: index of the text in choices */
    FORM_ORDER,  /* an array of that enum: a list that has each of the choices once */
    FORM_TEXT,   /* struct bytes: 1 to INPUT_TEXT_MAX characters */
    FORM_LIST,   /* const T *, and size_t at count_at: entries of the form of */
    FORM_NODE,   /* const struct json_node *: any value, for the caller to read; never written */
};

struct json_form;
struct json_member {
    const char    *name;
    enum form_type type;
    bool           required;
    bool           is_always_written; /* also where it is the default */
    size_t         at;                /* offset in the struct */
    const char    *hint;              /* of NUMBER, CHOICE, ORDER: what is allowed, as a sentence */
    bool (*fits)(int64_t);
    const char *const      *choices; /* ends with NULL */
    const struct json_form *of;
    size_t                  count_at, least, most;
};
struct json_form {
    const struct json_member *members;
    size_t                    members_n;
    size_t                    size;     /* of the struct */
    const void               *defaults; /* NULL: zeros */
};

/* Is the member there and not null? One that occurs twice counts as given. */
bool        json_form_is_given(const struct json_node *object, const char *name);
/* Read node into *out, which begins as the defaults. Lists stand in the refusals' arena. Where
 * something is refused, *out is not to be used. GZ_MEMORY: the arena is full. */
enum gz_err json_form_read(const struct json_form *form, const struct json_node *node,
                           const struct place *at, struct refusals *refusals, void *out);

/* The same bounds for a struct that other code has filled. An absent date has the year 0, an absent
 * rate is below zero. GZ_MEMORY as above. */
enum gz_err json_form_check(const struct json_form *form, const void *whole, const struct place *at,
                            struct refusals *refusals);

/* Append a struct that is within those bounds. Empty lists, absent dates and what is as in the
 * defaults are left out. */
enum gz_err json_form_write(const struct json_form *form, const void *whole, struct buf *out);

/* A JSON text of at most FORM_DOCUMENT_MAX bytes as a tree in the refusals' arena. GZ_MALFORMED: it
 * is refused; GZ_MEMORY: the arena is full. */
enum { FORM_DOCUMENT_MAX = 1024 * 1024 };
enum gz_err json_form_open(struct bytes text, struct refusals *refusals,
                           const struct json_node **root);
