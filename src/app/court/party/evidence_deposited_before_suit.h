/* Evidence that a defendant stored in the bank's app before the suit (app/kept_holder.h). The court
 * keeps it encrypted, lists it only for that defendant, and decrypts it only when he submits it. */
#pragma once
#include "app/court/evidence/evidence_verifier.h"
#include "app/court/party/case_with_defendants.h"

/* Receives from the bank a file that a defendant saved in the bank's app before the suit. The body
 * has "about" (the suit's reference), and "sm3" and "certificate", the hashes of the two uploaded
 * files. GZ_MALFORMED: *why says what is wrong. GZ_BUSY: the court's copy of the chain lacks the
 * record yet. */
enum gz_err deposited_exhibit_receive(const struct court_staff_context *d,
                                      const struct court_filer *filer, const json_t *body,
                                      struct buf *why);

/* A file that a defendant deposited before the suit. Its certificate has just been verified against
 * the court's copy of the chain. */
struct deposited_exhibit {
    int64_t                     suit_id;
    struct court_filer          filer;
    struct upload               file;
    struct evidence_verifier    verifier;
    struct verified_certificate certificate;
    json_t                     *fields; /* the values that the certificate discloses */
};
/* Frees its contents. Use with DEFER. */
void        deposited_exhibit_fini(struct deposited_exhibit *k);
enum gz_err deposited_exhibit_load_and_verify(const struct court_staff_context *d, int64_t id,
                                              struct deposited_exhibit *out);
/* Loads and verifies the deposited file with this ID. GZ_MISSING: the file is not this defendant's,
 * or belongs to another suit. */
enum gz_err deposited_exhibit_find(const struct case_with_defendants *c,
                                   const struct case_defendant *d, int64_t id,
                                   struct deposited_exhibit *out);
/* Decrypts the defendant's file and appends it. Every refusal has a sentence in *why. */
enum gz_err deposited_exhibit_decrypt(const struct court *c, const struct deposited_exhibit *k,
                                      struct buf *out, struct buf *why);
/* Appends to the JSON array `list` the ID, number, title and date of each evidence file that the
 * defendant stored in the bank's app before the suit. */
enum gz_err deposited_exhibits_list(const struct case_with_defendants *c,
                                    const struct case_defendant *d, json_t *list);
