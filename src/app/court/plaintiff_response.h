/* How the court takes the plaintiff's responses (app/response.h). They need no ruling: they are on
 * file from their receipt on, and are shown beside the defendant's paper. */
#pragma once
#include "app/response.h"
#include "litigation/filing.h"
#include "store/court/filing_row.h"

/* Adds the defects that the filing has in itself, whatever its kind. */
enum gz_err plaintiff_responses_check(const struct filing *f, struct filing_defects *defects);
/* Adds a defect for each response to a paper that the suit's docket has not forwarded. */
enum gz_err plaintiff_responses_check_papers(const struct filing *f, const json_t *suit_status,
                                             struct filing_defects *defects);
/* The further members of the filing's entry in the suit's docket. A new reference. */
json_t     *plaintiff_responses_entry(const struct filing *f);

/* Adds the responses of a later filing, whose line is `later`, to the line of its suit. */
enum gz_err plaintiff_responses_join(json_t *line, const struct filing_row *f, const json_t *later);
/* Sets the member `response` of a shown paper to the newest response to it, if the suit's joined
 * line has one. The schema is PlaintiffResponse in data/api/pages/party/papers.json. */
void        plaintiff_response_set(const json_t *line, struct paper_key key, json_t *shown);
