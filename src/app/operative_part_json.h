/* The JSON file in which a court sends a judgment's operative part (what the judgment orders). Its
 * schema is `Operative` in data/api/court.openapi.json. */
#pragma once
#include <jansson.h>

#include "litigation/judged/operative_part.h"

#define OPERATIVE_TYPE "guzheng/operative/v4"
#define OPERATIVE_SLOT "operative_part"
enum { OPERATIVE_FILE_MAX = 256 * 1024 };

/* Encodes what a judgment orders as a new JSON object. Returns NULL if out of memory. */
json_t     *operative_part_to_json(const struct operative_part *p);
/* Decodes what a judgment orders. Texts are borrowed from `json`, and lists are in the pool.
 * Unknown members are ignored. GZ_MISMATCH: the JSON's `type` is unknown. GZ_MALFORMED:
 * a member is missing or cannot be read. */
enum gz_err operative_part_from_json(const json_t *json, struct memory_pool *pool,
                                     struct operative_part *out);

/* These functions convert lists from a judgment's orders, such as continuing interest and
 * instalments, to and from JSON. The encoders return a new array. The decoders return false if a
 * row is invalid. */
json_t *interest_periods_encode(struct interest_periods list);
bool    interest_periods_decode(const json_t *rows, int days_per_year, struct memory_pool *pool,
                                struct interest_periods *out);
json_t *dated_amounts_encode(struct dated_sums list);
bool    dated_amounts_decode(const json_t *rows, struct memory_pool *pool, struct dated_sums *out);
json_t *collateral_priorities_encode(struct collateral_priorities list);
bool    collateral_priorities_decode(const json_t *rows, struct memory_pool *pool,
                                     struct collateral_priorities *out);
json_t *orders_differences_encode(struct orders_differences list);
/* Encodes the liable parties, each identified by its position in the suit. */
json_t *liable_parties_encode(struct liable_parties list);
/* Adds the party's type of liability ("part") and its limit to `party_json`, a JSON object that
 * identifies the party. Takes ownership of `party_json` and returns it. */
json_t *liable_party_encode(const struct liable_party *party, json_t *party_json);
/* Decodes a party's type of liability and its limit, but not which party it is. */
struct liable_party liable_party_decode(const json_t *row);
