"""Every job that a step can ask for, with its sentence and its button side by side."""

from enum import Enum, unique


@unique
class Job(Enum):
    """Something that has to be done, as a sentence and a button label. A job without a button is nobody's task.

    Compare members, never their text, so that the wording can change.

    `{about}` and `{others}` stand for the step's fields of those names.
    """

    def __init__(self, sentence: str, button: str) -> None:
        self.sentence = sentence
        self.button = button

    # Waiting
    NOTHING = "No action is needed", ""
    UNTRACKED = "", ""
    IN_PRIVATE = "Being considered in private", ""
    HOLD_MEETING = "Hold the meeting", ""
    APPROVE_MINUTES = "Approve the minutes", ""
    COME_INTO_FORCE = "Come into force", ""

    # A draft
    WRITE_TEXT = "Write the text", "Write the text"
    EDIT_TEXT = "Edit text", "Edit text"
    ADD_PRIORITIES = "Add priorities", "Add priorities"
    RECORD_JUDGEMENTS = "Record judgements", "Record judgements"
    PLAN_WORKSHOP = "Plan the workshop", "Plan workshop"
    HOLD_WORKSHOP = "Hold the workshop", "View workshop"
    COMPLETE_WORKSHOP = "Complete the workshop", "Complete workshop"
    LOG_ENGAGEMENT = "Log engagement", "Log engagement"
    ADD_IMPLICATIONS = "Add implications", "Add implications"
    ASK_FOR_ROUTE = "Ask a clerk for an approval route", "Find the clerk"
    SUBMIT = "Finish the draft and submit it", "Check and submit"
    SUBMIT_EDITORS_DRAFT = "Check the editor’s draft and submit it", "Check and submit"
    REVISE_FOR_LEAD = "Revise the draft and send it back", "Revise draft"
    REVISE_FOR_BOARD = "Revise the draft and resubmit it", "Revise draft"
    RESUBMIT = "Revise the draft and resubmit it", "Check and submit"

    # At a board
    RULE_ON_CHANGE = "Decide whether a change is minor", "Review change"
    ADD_TO_AGENDA = "Add a draft to an agenda", "Add to agenda"
    ADD_REQUIRED_IMPLICATIONS = "Add the required implications", "Add implications"
    REVIEW_IMPLICATIONS = "Confirm or renew the implications", "Confirm or renew implications"
    ENTER_THEIR_DATE = "Enter the date of the board’s meeting", "Enter the meeting date"
    RECORD_THEIR_DECISION = "Record the board’s decision", "Record their decision"
    CHECK_DECISION = "Check the board’s decision", "View decisions"

    # Conditions
    CHANGE_TEXT = "Change the text", "Make the changes"
    REVISE_CHANGES = "Revise your changes to the text", "Make the changes"
    SEND_EDITORS_CHANGES = "Read the editor’s changes and send them for checking", "Send for checking"
    SEND_LATEST_CHANGES = "Send your latest changes", "Send for checking"
    CHECK_CHANGES = "Check the changes, then accept or return them", "Check changes"
    READ_CHANGES = "Read the changes and reply to the clerk", "Read the changes"
    ARRANGE_CHECK = "Get the changes checked", "Arrange check"
    LIST_CONDITION = "Add a condition to an agenda", "Add to agenda"
    RECORD_WHETHER_MET = "Record whether a condition is met", "Record whether met"

    # Call-in
    START_CALL_IN_PERIOD = "Start a decision’s call-in period", "Start call-in period"
    RULE_ON_CALL_IN = "Decide whether this call-in is valid", "Decide on call-in"
    RECORD_CALL_IN_OUTCOME = "Record the outcome of this call-in", "Record outcome"
    RECONSIDER = "Have a called-in decision reconsidered", "Arrange reconsideration"

    # An approved document
    CHECK_CORRECTION = "Check a correction", "Check correction"
    RESEND_CORRECTION = "Resend or withdraw a returned correction", "Open correction"
    CHECK_UPLOAD = "Check a document already in force", "Check document"
    RESEND_UPLOAD = "Correct or withdraw a returned document", "Open document"
    RENAME_SERIES = "Rename the series to match its new title", "Rename the series"
    SET_REVIEW_DATE = "Set a review date", "Set review date"
    START_REVIEW = "Review the document in force", "Start review"
    CLOSE_REVIEW = "Close the review or start a new version", "Close review with no changes"
    START_NEXT_PLAN = "{about}", "{about}"

    # A meeting
    PREPARE_AGENDA = "Prepare the agenda", "Add agenda item"
    PUBLISH_PAPERS = "Publish the papers", "Publish agenda and papers"
    PUBLISH_SUPPLEMENT = "Publish the supplementary papers", "Publish agenda and papers"
    ADD_RESPONSES = "Issue a response that arrived after the agenda", "Add responses as a supplement"
    PUBLISH_TABLED_PAPERS = "Publish the tabled papers", "Publish agenda and papers"
    REPLACE_PAPER = "Replace a withheld paper", "Replace paper"
    MOVE_ITEMS = "Move the items of this {about} meeting", "Move items"
    RECORD_ATTENDANCE = "Record who attended, then the decisions", "Record attendance"
    RECORD_OUTCOME = "Record the outcome of {about}{others}", "Record decision for {about}"
    MARK_AS_HELD = "Record whether this meeting was held", "Record whether held"
    WRITE_PUBLIC_SUMMARY = "Write the public summary of {about}", "Write public summary"

    # Confirming decisions
    CONFIRM = "Confirm {about}", "Confirm decision"
    CONFIRM_FROM_SHEET = "Confirm {about}", "Confirm from the signed sheet"
    SEND_LINK = "Send a confirmation link to the chair", "Send link"
    CHASE_CONFIRMATION = "Chase an overdue confirmation", "Open decision"
    ANSWER_QUERY = "Answer the chair’s query", "Answer query"
    CORRECT_FOR_ATTENDANCE = "Correct {about} to match the attendance", "Correct decision"

    # Minutes
    WRITE_MINUTES = "Write the minutes", "Write minutes"
    UPDATE_MINUTES = "Update the minutes", "Update minutes"
    PUBLISH_MINUTES = "Publish the draft minutes", "Publish draft minutes"
    RECORD_MINUTES_APPROVAL = "Record approval of the minutes", "Record approval"
    ADD_RESOLUTION = "Add a missing resolution", "Add resolution"
    ADD_SIGNED_MINUTES = "Add the signed minutes", "Add the minutes"
    LINK_TO_MINUTES = "Link to the minutes once published", "Add the minutes"
