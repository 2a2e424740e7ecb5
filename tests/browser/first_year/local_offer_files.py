"""The files that the Local Offer team starts with. The schools and clubs are invented."""

import docx

from tests.factories.workbooks import workbook

SCHOOLS = """\
URN,LA (code),LA (name),GSSLACode (name),EstablishmentName,TypeOfEstablishment (name),EstablishmentStatus (name),\
StatutoryLowAge,StatutoryHighAge,SchoolCapacity,NumberOfPupils,Street,Town,Postcode,TelephoneNum,HeadLastName,\
SEN1 (name),TypeOfResourcedProvision (name),ResourcedProvisionCapacity,SenUnitCapacity
990001,816,York,E06000014,Foss Bank School,Community special school,Open,3,19,160,171,Bad Bargain Lane,York,YO31 0LW,\
1632960101,Iqbal,SLD - Severe Learning Difficulty,Not applicable,,
990002,816,York,E06000014,St Olave’s Gate Primary School,Academy converter,Open,4,11,420,398,Green Lane,York,YO24 4PS,\
1632960102,Crake,ASD - Autistic Spectrum Disorder,Resourced provision,12,
990003,816,York,E06000014,Ings Lane Infant School,Community school,{status},4,7,90,31,Ings Lane,York,YO10 4FY,\
1632960103,Dunn,,Not applicable,,
990004,383,Leeds,E08000035,Aire Street Academy,Academy converter,Open,11,16,900,880,Aire Street,Leeds,LS1 4PR,\
1632960104,Shaw,,Not applicable,,
"""
LISTINGS = (
    "Family Information Service: SEND directory, February 2027",
    "",
    "Service name|Type|Provider|Description|Category|Ages|When|Cost|Venue|Postcode|Contact email|Status",
    "Ouse Otters|Activity|Ebor Sport & Play|Quiet swimming lessons for autistic children.|Things to do; Autism|5-11|"
    "Saturdays 10am - 11am|£3.50|Haxby Road Pool|YO31 8TA|ebor@example.org|Open",
    "Wheelchair basketball|Activity|Ebor Sport & Play|Coached games, with chairs to borrow.|Things to do|11+|"
    "Weds 5-6.30pm, term time only|Free|Acomb Sports Hall|yo24 3dx|ebor@example.org|",
    "Minster Sleep Support|Service|Minster Families|Advice for parents whose child cannot sleep.|Health and therapies|"
    "0 to 18||Free|||sleep@example.org|Open",
    "Bootham Lego Club|Activity||Building together.|Things to do|6-12|Mondays 4-5pm|£2||YO30 7BL||Closed",
)


def write_schools(path, *, infant_school="Open"):
    path.write_text(SCHOOLS.format(status=infant_school), "cp1252")
    return path


def write_listings(path):
    path.write_bytes(workbook(*LISTINGS, merged=["A1:L1"]).read())
    return path


def write_travel_guide(path):
    guide = docx.Document()
    guide.add_heading("Help with travel to school", 0)
    guide.add_heading("Who can get help")
    guide.add_paragraph(
        "Your child may get a bus pass or a taxi if they cannot walk to school because of a disability."
    )
    guide.add_heading("How to apply")
    for step in ("Ask the school’s SENCO for a form.", "Email it to transport@example.org by 31 May."):
        guide.add_paragraph(step, "List Number")
    guide.save(path)
    return path
