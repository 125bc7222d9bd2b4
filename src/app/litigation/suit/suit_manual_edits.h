/* Manual edits that staff have made to a loan's suit, without changing any record. They belong to
 * the loan, so every later draft and suit includes them. An edit is a JSON object:
 *
 * steps: the changes to the suit, in order. Each has one of three forms:
 * {"party"?, "member", "value"?} sets a field of a defendant or of the suit, or removes it if there
 * is no value;
 * {"party", "joins"} adds a defendant;
 * {"list", "party"?, "add"|"drop"} adds or removes collateral, a cost or evidence, and writes the
 * party's current name into the item. For several owners the step has "parties" instead. Dropped
 * collateral stays in the list, marked with DROPPED_MEMBER; the step may say "is_mistaken".
 * slot: shared by edits of the same subject; the default is the edit's id.
 * seq: the sequence number of the loan's newest record at the time of the edit. A later correction
 * of a record overrides the edit.
 * id, at_ms: added by suit_manual_edits_read. For other fields see correction_history.h. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "litigation/namesake_party_labels.h"
#include "store/people/user_account.h"

/* Why an edit has dropped an item of collateral. */
#define DROPPED_MEMBER   "dropped"
#define DROPPED_LEFT_OUT "left_out"
#define DROPPED_REPLACED "replaced"
#define DROPPED_MISTAKEN "mistaken"
/* The member of a replaced item that has the index of its new description. */
#define DROPPED_SUCCESSOR "successor"

/* The member of a person's details that lists the keys which edits have replaced. */
#define FORMER_KEYS "former_keys"

/* suit_manual_edits_read returns a new array of staff's edits to the loan's suit, oldest first, and
 * suit_manual_edits_add stores one. Callers must not be in a transaction or hold the lock against
 * encryption key changes (key_gate.h). */
enum gz_err suit_manual_edits_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                   json_t **out);
enum gz_err suit_manual_edits_add(const struct bank *bank, struct db *db,
                                  const struct loan_facts *f, const struct account *by,
                                  struct time now, json_t *edit);
/* Removes the edits that were made after the record with this sequence number. */
void        suit_manual_edits_keep_before(json_t *edits, uint64_t seq);
/* Returns the ID of the newest manual edit, or 0. */
int64_t     suit_manual_edits_newest_id(const json_t *edits);

/* Returns the last manual edit (borrowed) that added this item to the suit's collateral, costs or
 * evidence. Returns NULL if the item comes from the settings. */
const json_t *suit_manual_edit_that_added_item(const json_t *edits, const json_t *item);

/* Applies staff's edits to the suit. `edit_seqs` receives the edit's sequence number for each field
 * that was set, such as {"/defendants/0/post": 17}. An edit about a party who is no longer a
 * defendant is skipped. */
enum gz_err suit_manual_edits_apply(const struct loan_facts *f, const json_t *edits, json_t *suit,
                                    json_t *edit_seqs);
/* Returns a new array of the claimed costs with the manual edits applied. `costs` may be NULL. */
json_t     *suit_manual_edits_apply_to_costs(const json_t *edits, const json_t *costs);

/* Merges `more` into a defendant. If that makes him a successor, he keeps his role as "own_role".
 */
enum gz_err defendant_merge(json_t *defendant, const json_t *more);
/* Returns the text that identifies a defendant: the credit code or identity number, else the
 * name. */
const char *defendant_id_number_or_name(const json_t *defendant);
/* Returns the array of such texts that edits have replaced, or NULL. */
json_t     *defendant_former_keys(const json_t *defendant);
/* Returns the defendant's name. For a sole trader without a trade name, it is the owner's. */
const char *defendant_name(const json_t *defendant);
/* Returns the index of the defendant who has this identity number, credit code or name, or had it
 * before a record was corrected. Returns the list's size if there is none. */
size_t      defendant_find_index(const struct loan_facts *f, const json_t *defendants,
                                 const char *id_number_or_name);
/* Defendants with the same name are told apart by a suffix. The first function returns that suffix.
 * The second returns the name with the suffix as a new JSON string, which the rest of the suit uses
 * to refer to the defendant. */
struct party_namesake_suffix defendant_disambiguating_suffix(const json_t *defendants,
                                                             const json_t *defendant);
json_t *defendant_unique_display_name(const json_t *defendants, const json_t *defendant);
/* Whether the text is the defendant's name, with or without the suffix that tells namesakes apart.
 * Another defendant may have the same name. */
bool    defendant_matches_name(const json_t *defendant, struct bytes text);
